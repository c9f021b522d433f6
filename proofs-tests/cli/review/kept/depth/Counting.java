// SPDX-License-Identifier: Apache-2.0
/** The recursion of count is as deep as the list is long. */
public class Counting {
  private static class Node { Node next; }

  private Node head;
  private int size;

  public void push() {
    Node n = new Node();
    n.next = head;
    head = n;
    size++;
  }

  public int count() { return count(head); }

  private int count(Node n) { return n == null ? 0 : 1 + count(n.next); }

  public boolean repOK() {
    int n = 0;
    for (Node p = head; p != null; p = p.next) n++;
    return n == size;
  }
}
