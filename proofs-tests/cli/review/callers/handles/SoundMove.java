// SPDX-License-Identifier: Apache-2.0
// The owner is kept as an Object, and each move is right.
public class SoundMove {
  public static final class Node {
    private Node prev, next;
    private Object owner;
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
    SoundMove from = (SoundMove) n.owner;
    if (from == this) return;
    if (n.prev == null) from.head = n.next;
    else n.prev.next = n.next;
    if (n.next == null) from.tail = n.prev;
    else n.next.prev = n.prev;
    n.owner = this;
    n.prev = tail;
    n.next = null;
    if (tail == null) head = n;
    else tail.next = n;
    tail = n;
  }
}
