// SPDX-License-Identifier: Apache-2.0
/** A stack of numbers in a ring of nodes with a sentinel. */
public class Hoop {
  static final class Node {
    int value;
    Node next = this;
  }

  private final Node end = new Node();
  private int size;

  boolean repOK() {
    if (end == null) return false;
    int count = 0;
    for (Node n = end.next; n != end; n = n.next) if (n == null || ++count > size) return false;
    return count == size;
  }

  public void push(int value) {
    Node n = new Node();
    n.value = value;
    n.next = end.next;
    end.next = n;
    size++;
  }

  public int pop() {
    if (size == 0) return -1;
    Node top = end.next;
    end.next = top.next;
    size--;
    return top.value;
  }
}
