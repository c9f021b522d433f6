// SPDX-License-Identifier: Apache-2.0
// remove forgets the link back, so the removal of two different nodes fails where a second removal of one would.
public class LostBackLink {
  public static final class Node {
    private Node prev, next;
    private int value;

    private Node() {}

    public int value() {
      return value;
    }
  }

  private Node head, tail;

  public Node add(int value) {
    Node n = new Node();
    n.value = value;
    n.prev = tail;
    if (tail == null) head = n;
    else tail.next = n;
    return tail = n;
  }

  public void remove(Node n) {
    if (n == head) head = n.next;
    else n.prev.next = n.next;
    if (n == tail) tail = n.prev;
    else n.next.prev = null;
    n.prev = n.next = null;
  }
}
