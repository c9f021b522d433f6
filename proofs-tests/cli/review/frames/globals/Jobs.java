// SPDX-License-Identifier: Apache-2.0
// A list of jobs, and a static table and a holder that lead to jobs.
public class Jobs {
  static class Job { int priority; Job next; }
  static class Desk { Job current; }
  static final Job[] SLOTS = new Job[1];
  static final Desk DESK = new Desk();
  Job head;
  int ceiling;
  public boolean valid() { for (Job j = head; j != null; j = j.next) if (j.priority > ceiling) return false; return true; }
  public void publish() { SLOTS[0] = head; DESK.current = head; }
  public void boostSlot() { if (SLOTS[0] != null) SLOTS[0].priority = ceiling; }
  public void bumpSlot() { if (SLOTS[0] != null) SLOTS[0].priority++; }
  public void boostCurrent() { if (DESK.current != null) DESK.current.priority = ceiling; }
  public void bumpCurrent() { if (DESK.current != null) DESK.current.priority++; }
}
