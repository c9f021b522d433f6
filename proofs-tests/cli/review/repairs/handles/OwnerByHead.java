// SPDX-License-Identifier: Apache-2.0
// The owner of a node is the head of its list. The move is sound.
public class OwnerByHead {
  public static final class Node {
    private Node prev, next;
    private Node list;

    private Node() {}
  }

  private final Node head = new Node();

  public OwnerByHead() { head.prev = head.next = head; }

  public Node add() {
    Node n = new Node();
    n.list = head;
    n.prev = head.prev;
    n.next = head;
    head.prev.next = n;
    head.prev = n;
    return n;
  }

  public void take(Node n) {
    if (n.list == head) return;
    n.prev.next = n.next;
    n.next.prev = n.prev;
    n.list = head;
    n.prev = head.prev;
    n.next = head;
    head.prev.next = n;
    head.prev = n;
  }
}
