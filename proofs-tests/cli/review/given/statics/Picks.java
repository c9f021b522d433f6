// SPDX-License-Identifier: Apache-2.0
// A list without owners, and a static field that holds the selected node of any list.
public class Picks {
  static class Node { int size; Node next; }
  static Node selected;
  static int picks;
  Node head;
  int max;
  public boolean valid() { for (Node n = head; n != null; n = n.next) if (n.size > max) return false; return true; }
  public void select() { selected = head; }
  public void count() { picks++; }
  public void growSelected() { if (selected != null) selected.size = max; }
  public void selectAndGrow(Node n) { selected = n; if (selected != null) selected.size = max; }
  public void growHead() { if (head != null) head.size = max; }
}
