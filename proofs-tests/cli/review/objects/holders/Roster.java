// SPDX-License-Identifier: Apache-2.0
// A list whose checker tests the owner of each node. A move forgets the count of the old owner.
public class Roster {
  public static final class Node {
    private Node next;
    private Roster owner;
  }

  private Node first;
  private int size;

  boolean valid() { return size >= 0 && owns(first) && size == length(first); }

  private boolean owns(Node n) { return n == null || (n.owner == this && owns(n.next)); }
  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }

  public Node add() {
    Node n = new Node();
    n.owner = this;
    n.next = first;
    first = n;
    size++;
    return n;
  }

  public void take(Node n) {
    if (n == null || n.owner == null || n.owner == this || n.owner.first != n) return;
    n.owner.first = n.next;
    n.owner = this;
    n.next = first;
    first = n;
    size++;
  }

  public Roster[] withEmpty() {
    Roster other = new Roster();
    other.size = size;
    return new Roster[] {this, other};
  }
}
