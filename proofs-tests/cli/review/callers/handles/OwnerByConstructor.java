// SPDX-License-Identifier: Apache-2.0
// Moving the last node of another list fails. A constructor and a setter store the owner as an Object.
public class OwnerByConstructor {
  public static final class Node {
    private Node prev, next;
    private Object owner;
    private int value;

    private Node(Object owner) {
      this.owner = owner;
    }

    private void belongTo(Object list) {
      owner = list;
    }

    public int value() {
      return value;
    }
  }

  private Node head, tail;

  public Node add(int value) {
    Node n = new Node(this);
    n.value = value;
    n.prev = tail;
    if (tail == null) head = n;
    else tail.next = n;
    return tail = n;
  }

  // This takes a node from whichever list has it.
  public void adopt(Node n) {
    OwnerByConstructor from = (OwnerByConstructor) n.owner;
    if (from == this) return;
    if (n.prev == null) from.head = n.next;
    else n.prev.next = n.next;
    n.next.prev = n.prev;
    n.belongTo(this);
    n.prev = tail;
    n.next = null;
    if (tail == null) head = n;
    else tail.next = n;
    tail = n;
  }
}
