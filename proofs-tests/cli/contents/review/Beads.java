// SPDX-License-Identifier: Apache-2.0
/** A stack of numbers in nodes, with a recursive checker. */
public class Beads {
  static final class Node {
    int value;
    Node next;
  }

  private Node head;
  private int size;

  boolean repOK() { return length(head) == size; }

  private static int length(Node n) { return n == null ? 0 : 1 + length(n.next); }

  public void push(int value) {
    Node n = new Node();
    n.value = value;
    n.next = head;
    head = n;
    size++;
  }

  public boolean contains(int value) {
    for (Node n = head; n != null; n = n.next) if (n.value == value) return true;
    return false;
  }

  public int newest() { return head == null ? -1 : head.value; }
}
