// SPDX-License-Identifier: Apache-2.0
// A second removal is meant to do nothing, but the test reads the wrong link.
public class GuardByReturn {
  public static final class Node {
    private Node prev, next;

    private Node() {}
  }

  private final Node head = new Node();

  public GuardByReturn() { head.prev = head.next = head; }

  public Node add() {
    Node n = new Node();
    n.prev = head.prev;
    n.next = head;
    head.prev.next = n;
    head.prev = n;
    return n;
  }

  public boolean remove(Node n) {
    if (n.prev == null) return false;
    n.prev.next = n.next;
    n.next.prev = n.prev;
    n.next = null;
    return true;
  }
}
