// SPDX-License-Identifier: Apache-2.0
// A sorted queue whose checker walks from the head and from the tail along the same link.
public class Line {
  static class Node {
    int key;
    Node next;
  }

  private Node head, tail;

  boolean valid() { return sorted(head) && length(tail) <= 1; }

  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }
  private boolean sorted(Node n) { return n == null || n.next == null || (n.key <= n.next.key && sorted(n.next)); }

  public void pop() { if (head != null) head = head.next; }
  public void raise() { if (head != null && head.key < 9) head.key++; }
}
