// SPDX-License-Identifier: Apache-2.0
/** A stack of numbers in nodes, which holds at most as many as its constructor was told. */
public class Waiting {
  private static final class Node {
    int value;
    Node next;
  }

  private final int limit;
  private Node head;
  private int size;

  public Waiting(int capacity) {
    if (capacity < 1) throw new IllegalArgumentException();
    limit = capacity;
  }

  boolean repOK() {
    int count = 0;
    for (Node n = head; n != null; n = n.next) if (++count > size) return false;
    return count == size && size <= limit;
  }

  public boolean push(int value) {
    if (size == limit) return false;
    Node n = new Node();
    n.value = value;
    n.next = head;
    head = n;
    size++;
    return true;
  }

  public int pop() {
    if (head == null) return -1;
    int value = head.value;
    head = head.next;
    size--;
    return value;
  }
}
