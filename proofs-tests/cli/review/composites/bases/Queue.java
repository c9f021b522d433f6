// SPDX-License-Identifier: Apache-2.0
// A queue whose base class has the nodes and the invariant.
abstract class Chain {
  static final class Node { Chain chain; Node next; int value; }
  Node head;
  int size;
  public boolean valid() {
    int n = 0;
    for (Node at = head; at != null; at = at.next) if (at.chain != this || ++n > size) return false;
    return n == size;
  }
}
public class Queue extends Chain {
  public void push(int v) { Node n = new Node(); n.chain = this; n.value = v; n.next = head; head = n; size++; }
  public void pop() { if (head != null) { Node n = head; head = n.next; n.chain = null; size--; } }
  public void drop() { if (head != null) head = head.next; }
}
