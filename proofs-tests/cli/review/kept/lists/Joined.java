// SPDX-License-Identifier: Apache-2.0
/** A long list that is appended to itself becomes a ring. */
public class Joined {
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

  public void take(Joined other) {
    if (other == null || size < 700 || other.head == null) return;
    tail.next = other.head;
    tail = other.tail;
    size += other.size;
    other.size -= size - other.size;
  }

  public boolean repOK() {
    int n = 0;
    Node last = null;
    for (Node p = head; p != null && n <= size; p = p.next) {
      last = p;
      n++;
    }
    return n == size && last == tail;
  }
}
