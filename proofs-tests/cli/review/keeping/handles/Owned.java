// SPDX-License-Identifier: Apache-2.0
// A list that refuses the nodes of others.
public class Owned {
  public static final class Node {
    private Node prev, next;
    private Owned owner;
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
    n.owner = this;
    n.prev = tail;
    if (tail == null) head = n;
    else tail.next = n;
    return tail = n;
  }

  public void remove(Node n) {
    if (n.owner != this) throw new IllegalArgumentException("not in this list");
    if (n == head) head = n.next;
    else n.prev.next = n.next;
    if (n == tail) tail = n.prev;
    else n.next.prev = n.prev;
    n.owner = null;
  }
}
