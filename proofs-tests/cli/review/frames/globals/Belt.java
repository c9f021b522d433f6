// SPDX-License-Identifier: Apache-2.0
// A list whose invariant compares its nodes with a static spare node.
public class Belt {
  static class Node { int load; Node next; }
  static Node spare;
  static Node current;
  Node head;
  int max;
  public boolean valid() { for (Node n = head; n != null; n = n.next) if (n == spare || n.load > max) return false; return true; }
  public void fillSpare() { if (spare != null) spare.load = max; }
  public void fillAfterSpare() { if (spare != null && spare.next != null) spare.next.load = max; }
  public void fillCurrent() { if (current != null) current.load = max; }
}
