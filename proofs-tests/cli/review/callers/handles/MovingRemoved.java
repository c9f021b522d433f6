// SPDX-License-Identifier: Apache-2.0
// Only a node that is in the list may be removed, or moved to its end.
public class MovingRemoved {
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
    unlink(n);
  }

  public void moveToEnd(Node n) {
    unlink(n);
    n.prev = tail;
    if (tail == null) head = n;
    else tail.next = n;
    tail = n;
  }

  private void unlink(Node n) {
    if (n == head) head = n.next;
    else n.prev.next = n.next;
    if (n == tail) tail = n.prev;
    else n.next.prev = n.prev;
    n.prev = n.next = null;
  }
}
