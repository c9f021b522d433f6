// SPDX-License-Identifier: Apache-2.0
/** Trimming a long list leaves the tail behind the cut. */
public class Trimmed {
  private static class Node { Node next; }

  private Node head, tail;
  private int size;

  public void add() {
    Node n = new Node();
    if (head == null)
      head = n;
    else
      tail.next = n;
    tail = n;
    size++;
  }

  public void trim() {
    if (size <= 5000) return;
    Node p = head;
    int i = 1;
    do {
      p = p.next;
    } while (++i < 5000);
    p.next = null;
    size = 5000;
  }

  public boolean repOK() {
    int n = 0;
    Node last = null;
    for (Node p = head; p != null; p = p.next) {
      last = p;
      n++;
    }
    return n == size && last == tail;
  }
}
