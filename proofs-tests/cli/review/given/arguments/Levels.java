// SPDX-License-Identifier: Apache-2.0
// A list with inner nodes and cursors, whose nodes can move to another list.
public class Levels {
  class Node {
    int level;
    Node next;
    public void top() { level = max; }
  }
  class Cursor {
    Node at;
    public void set(int v) { if (at != null && v <= max) at.level = v; }
    public void advance() { if (at != null) at = at.next; }
  }
  Node head;
  int max;
  public boolean valid() { for (Node n = head; n != null; n = n.next) if (n.level > max) return false; return true; }
  public void add(int v) { if (v > max) return; Node n = new Node(); n.level = v; n.next = head; head = n; }
  public Cursor cursor() { Cursor c = new Cursor(); c.at = head; return c; }
  public void giveAll(Levels to) { if (to != null && to != this && to.head == null && head != null && head.next == null && head.level <= to.max) { to.head = head; head = null; } }
}
