// SPDX-License-Identifier: Apache-2.0
// A second removal is meant to be refused, but nothing sets the flag.
public class RemovedFlag {
  public static final class Node {
    private Node prev, next;
    private int value;
    private boolean isRemoved;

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
    if (n.isRemoved) throw new IllegalStateException("removed");
    if (n == head) head = n.next;
    else n.prev.next = n.next;
    if (n == tail) tail = n.prev;
    else n.next.prev = n.prev;
    n.prev = n.next = null;
  }
}
