// SPDX-License-Identifier: Apache-2.0
// A list whose base class has the size, and whose nodes know the list.
abstract class Counted { int size; boolean hasSize(int n) { return size == n; } }
public class Deque extends Counted {
  static final class Node { Deque deque; Node next; }
  Node head;
  public boolean valid() {
    int n = 0;
    for (Node at = head; at != null; at = at.next) if (++n > size || at.deque != this) return false;
    return hasSize(n);
  }
  public void push(Node n) { if (n != null && n.deque == null) { n.deque = this; n.next = head; head = n; size++; } }
  public void steal(Node n) { if (n != null && n.deque != this) { n.deque = this; n.next = head; head = n; size++; } }
  public void pop() { if (head != null) { head = head.next; size--; } }
  public void miscount() { size = 0; }
}
