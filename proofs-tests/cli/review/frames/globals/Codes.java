// SPDX-License-Identifier: Apache-2.0
// A list of codes, and static objects that the invariant does not read.
public class Codes {
  static class Node { int code; Node next; }
  static class Stats { int code; int[] seen = new int[1]; }
  static final Stats STATS = new Stats();
  static final Node DEFAULT = new Node();
  Node head;
  int max;
  public boolean valid() { for (Node n = head; n != null; n = n.next) if (n.code > max) return false; return true; }
  public void record() { if (head != null) STATS.code = head.code; }
  public void addDefault() { if (DEFAULT.code <= max) { Node n = new Node(); n.code = DEFAULT.code; n.next = head; head = n; } }
  public void raiseHeadOrDefault() { Node n = head != null ? head : DEFAULT; n.code = max; }
  public void useDefault() { head = DEFAULT; }
}
