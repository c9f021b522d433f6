// SPDX-License-Identifier: Apache-2.0
// A second removal is refused.
public class SoundGuard {
  public static final class Node {
    private Node prev, next;

    private Node() {}
  }

  private final Node head = new Node();

  public SoundGuard() { head.prev = head.next = head; }

  public Node add() {
    Node n = new Node();
    n.prev = head.prev;
    n.next = head;
    head.prev.next = n;
    head.prev = n;
    return n;
  }

  /** @throws IllegalStateException if the node was removed */
  public void remove(Node n) {
    if (n.next == null) throw new IllegalStateException("removed");
    n.prev.next = n.next;
    n.next.prev = n.prev;
    n.prev = n.next = null;
  }
}
