// SPDX-License-Identifier: Apache-2.0
// A list that takes a node from its owner soundly.
public class SoundTake {
  public static final class Node {
    private Node prev, next;
    private SoundTake owner;

    private Node() {}
  }

  private Node head, tail;

  public Node add() { Node n = new Node(); link(n); return n; }

  private void link(Node n) {
    n.owner = this;
    n.prev = tail;
    n.next = null;
    if (tail == null) head = n; else tail.next = n;
    tail = n;
  }

  private void unlink(Node n) {
    if (n == head) head = n.next; else n.prev.next = n.next;
    if (n == tail) tail = n.prev; else n.next.prev = n.prev;
    n.prev = n.next = null;
    n.owner = null;
  }

  public void take(Node n) { if (n != null && n.owner != null) { n.owner.unlink(n); link(n); } }
}
