// SPDX-License-Identifier: Apache-2.0
// A node stays in the list when it moves. Its second move to the end fails, since the first has lost its link back.
public class MovedTwice {
  public static final class Node {
    private Node prev, next;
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
    n.prev = tail;
    if (tail == null) head = n;
    else tail.next = n;
    return tail = n;
  }

  public void moveToEnd(Node n) {
    if (n == head) head = n.next;
    else n.prev.next = n.next;
    if (n == tail) tail = n.prev;
    else n.next.prev = n.prev;
    n.prev = n.next = null;
    if (tail == null) head = n;
    else tail.next = n;
    tail = n;
  }
}
