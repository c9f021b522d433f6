// SPDX-License-Identifier: Apache-2.0
/** Two stacks exchange their nodes. */
public class Swapping {
  private static class Node {
    int value;
    Node next;
  }

  private Node head;
  private int size;

  public void pop() {
    if (head != null) {
      head = head.next;
      size--;
    }
  }

  public void swap(Swapping other) {
    if (other == null) return;
    Node h = head;
    head = other.head;
    other.head = h;
    int s = size;
    size = other.size;
    other.size = s;
  }

  public boolean repOK() {
    int n = 0;
    for (Node p = head; p != null; p = p.next) n++;
    return n == size;
  }
}
