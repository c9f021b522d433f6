// SPDX-License-Identifier: Apache-2.0
/** A queue of numbers in nodes. */
public class Lobby {
  static final class Node {
    int value;
    Node next;
  }

  private Node head, tail;
  private int size;

  boolean repOK() {
    int count = 0;
    Node last = null;
    for (Node n = head; n != null; n = n.next) {
      if (++count > size) return false;
      last = n;
    }
    return count == size && last == tail;
  }

  public void enqueue(int value) {
    Node n = new Node();
    n.value = value;
    if (tail == null) head = n;
    else tail.next = n;
    tail = n;
    size++;
  }

  public int dequeue() {
    if (head == null) return -1;
    int value = head.value;
    head = head.next;
    if (head == null) tail = null;
    size--;
    return value;
  }
}
