// SPDX-License-Identifier: Apache-2.0
/** The snapshot of a long list shares its nodes. */
public class Copied {
  private static class Node { Node next; }

  private Node head;
  private int size;

  public void push() {
    Node n = new Node();
    n.next = head;
    head = n;
    size++;
  }

  public void dropSecond() {
    if (size > 1) {
      head.next = head.next.next;
      size--;
    }
  }

  public Copied snapshot() {
    Copied c = new Copied();
    if (size > 5000) {
      c.head = head;
      c.size = size;
    }
    return c;
  }

  public boolean repOK() {
    int n = 0;
    for (Node p = head; p != null; p = p.next) n++;
    return n == size;
  }
}
