// SPDX-License-Identifier: Apache-2.0
// The test for a removed node reads a state that removal does not set.
public class GuardOfState {
  public static final class Node {
    private Node prev, next;
    private int state;

    private Node() {}
  }

  private final Node head = new Node();

  public GuardOfState() { head.prev = head.next = head; }

  public Node add() {
    Node n = new Node();
    n.state = 1;
    n.prev = head.prev;
    n.next = head;
    head.prev.next = n;
    head.prev = n;
    return n;
  }

  /** @throws IllegalStateException if the node was removed */
  public void remove(Node n) {
    if (n.state != 1) throw new IllegalStateException("removed");
    n.prev.next = n.next;
    n.next.prev = n.prev;
    n.prev = n.next = null;
  }
}
