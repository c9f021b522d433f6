// SPDX-License-Identifier: Apache-2.0
// A counted list with methods that take nodes and collections.
public class Line {
  static class Node { int value; Node next; }
  Node head;
  int size;
  public boolean valid() { int c = 0; for (Node n = head; n != null; n = n.next) c++; return c == size; }
  public void add(int v) { Node n = new Node(); n.value = v; n.next = head; head = n; size++; }
  public void setValue(Node n) { if (n != null) n.value = size; }
  public void removeFirstIf(Node n) { if (n != null && n == head) { head = n.next; size--; } }
  public void detachFirstIf(Node n) { if (n != null && n == head) { head = n.next; n.next = null; size--; } }
  public void removeAfter(Node n) { if (n != null && n.next != null) { n.next = n.next.next; size--; } }
  public void removeCopy(Node key) { if (key == null || head == null || head.next == null) return; if (head.next.value == key.value) { head.next = head.next.next; size--; } }
  public void firstTo(java.util.function.IntConsumer c) { if (c != null && head != null) c.accept(head.value); }
}
