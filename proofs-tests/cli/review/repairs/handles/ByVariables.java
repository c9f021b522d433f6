// SPDX-License-Identifier: Apache-2.0
// Removal keeps the neighbours in variables.
public class ByVariables {
  public static final class Node {
    private Node prev, next;

    private Node() {}
  }

  private final Node head = new Node();

  public ByVariables() { head.prev = head.next = head; }

  public Node add() {
    Node n = new Node();
    n.prev = head.prev;
    n.next = head;
    head.prev.next = n;
    head.prev = n;
    return n;
  }

  public void remove(Node n) {
    Node before = n.prev, after = n.next;
    before.next = after;
    after.prev = before;
    n.prev = null;
    n.next = null;
  }
}
