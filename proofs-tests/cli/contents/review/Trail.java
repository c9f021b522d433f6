// SPDX-License-Identifier: Apache-2.0
/** A stack of numbers whose copies share their nodes. */
public class Trail {
  private static final class Node {
    int value;
    final Node next;

    Node(int value, Node next) {
      this.value = value;
      this.next = next;
    }
  }

  private Node head;
  private int size;

  public Trail() {}

  private Trail(Node head, int size) {
    this.head = head;
    this.size = size;
  }

  boolean repOK() {
    int count = 0;
    for (Node n = head; n != null; n = n.next) if (++count > size) return false;
    return count == size;
  }

  public void push(int value) {
    head = new Node(value, head);
    size++;
  }

  public int pop() {
    if (head == null) return -1;
    int value = head.value;
    head = head.next;
    size--;
    return value;
  }

  public Trail copy() { return new Trail(head, size); }
}
