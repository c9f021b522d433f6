// SPDX-License-Identifier: Apache-2.0
// Marking removes nothing, and a second mark divides by zero.
public class Bookmark {
  public static final class Node {
    private Node prev, next;
    private int marks;

    private Node() {}
  }

  private final Node head = new Node();

  public Bookmark() { head.prev = head.next = head; }

  public Node add() {
    Node n = new Node();
    n.prev = head.prev;
    n.next = head;
    head.prev.next = n;
    head.prev = n;
    return n;
  }

  private final Node mark = new Node();

  public int markAfter(Node n) {
    mark.next = n.next;
    n.marks++;
    return 10 / (2 - n.marks);
  }
}
