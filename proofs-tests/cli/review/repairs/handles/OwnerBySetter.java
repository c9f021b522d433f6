// SPDX-License-Identifier: Apache-2.0
// A setter stores the owner as an Object. A move from another list clears a link too early.
public class OwnerBySetter {
  public static final class Node {
    private Node prev, next;
    private Object owner;

    private void belongTo(Object list) { owner = list; }

    private Node() {}
  }

  private final Node head = new Node();

  public OwnerBySetter() { head.prev = head.next = head; }

  public Node add() {
    Node n = new Node();
    n.belongTo(this);
    n.prev = head.prev;
    n.next = head;
    head.prev.next = n;
    head.prev = n;
    return n;
  }

  public void take(Node n) {
    if (n.owner == this) return;
    n.prev.next = n.next;
    n.next = null;
    n.next.prev = n.prev;
  }
}
