// SPDX-License-Identifier: Apache-2.0
// Moving the last node of another list fails. The owner has the type of an interface of the JDK.
public class OwnerAsSerializable implements java.io.Serializable {
  public static final class Node {
    private Node prev, next;
    private java.io.Serializable owner;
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

  // This takes a node from whichever list has it.
  public void adopt(Node n) {
    OwnerAsSerializable from = (OwnerAsSerializable) n.owner;
    if (from == this) return;
    if (n.prev == null) from.head = n.next;
    else n.prev.next = n.next;
    n.next.prev = n.prev;
    n.owner = this;
    n.prev = tail;
    n.next = null;
    if (tail == null) head = n;
    else tail.next = n;
    tail = n;
  }
}
