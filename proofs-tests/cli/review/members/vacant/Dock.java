// SPDX-License-Identifier: Apache-2.0
// A dock that takes boats whose owner is null.
public class Dock {
  public static final class Boat { private Dock dock; private Boat tender; private Object cargo; private int fee; }
  private Boat boat;
  public boolean valid() { return boat == null || (boat.dock == this && boat.fee >= 0); }
  public void moor(Boat b) { if (b != null && b.dock == null) { b.dock = this; b.fee = 0; boat = b; } }
  public void moorUnpaid(Boat b) { if (b != null && b.dock == null) { b.dock = this; boat = b; } }
  public void moorAgain(Boat b) {
    if (b == null) return;
    if (b.dock != null && b.dock != this) throw new IllegalArgumentException();
    b.dock = this; b.fee = 0; boat = b;
  }
  public void moorTaken(Boat b) { if (b != null && b.dock != null) { b.dock = this; b.fee = 0; boat = b; } }
  public void moorEmpty(Boat b) { if (b != null && b.cargo == null) { b.dock = this; b.fee = 0; boat = b; } }
  public void moorTender(Boat b) {
    if (b == null || b.dock != null || b.tender == null) return;
    b.tender.dock = this; b.tender.fee = 0; boat = b.tender;
  }
  public void moorIfRoom(Boat b) { if (b != null && (b.dock == null || boat == null)) { b.dock = this; b.fee = 0; boat = b; } }
  public void release(Boat b) { if (b != null && b.dock == this) { if (boat == b) boat = null; b.dock = null; } }
  public void handOver(Dock to, Boat b) { if (to != null) { release(b); to.moor(b); } }
  public void evict(Boat b) { if (b != null && b.dock != null) { if (boat == b) boat = null; b.dock = null; } }
  private static void reset(Boat b) { if (b.dock == null) b.fee = -1; }
  public void scrap(Boat b) { if (b != null) reset(b); }
}
