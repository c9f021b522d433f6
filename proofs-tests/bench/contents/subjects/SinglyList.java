// SPDX-License-Identifier: Apache-2.0
/** A singly linked list of numbers, with indices. */
public class SinglyList {
  static final class Node {
    int value;
    Node next;
  }

  private Node head;
  private int size;

  boolean valid() {
    int count = 0;
    for (Node n = head; n != null; n = n.next) if (++count > size) return false;
    return count == size;
  }

  // Mutated from here on.
  private Node walked(int index) {
    Node n = head;
    int i = 0;
    while (i < index) {
      n = n.next;
      i += 1;
    }
    return n;
  }

  public void addFirst(int value) {
    Node node = new Node();
    node.value = value;
    node.next = head;
    head = node;
    size += 1;
  }

  public void insert(int index, int value) {
    if (index < 0 || index > size) throw new IndexOutOfBoundsException();
    Node node = new Node();
    node.value = value;
    if (index == 0) {
      node.next = head;
      head = node;
    } else {
      Node before = walked(index - 1);
      node.next = before.next;
      before.next = node;
    }
    size += 1;
  }

  public int get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    return walked(index).value;
  }

  public int set(int index, int value) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    Node n = walked(index);
    int old = n.value;
    n.value = value;
    return old;
  }

  public int removeFirst() {
    if (head == null) throw new IllegalStateException();
    int old = head.value;
    head = head.next;
    size -= 1;
    return old;
  }

  public int indexOf(int value) {
    Node n = head;
    int i = 0;
    while (n != null) {
      if (n.value == value) return i;
      n = n.next;
      i += 1;
    }
    return -1;
  }

  public void reverse() {
    Node n = head;
    Node done = null;
    while (n != null) {
      Node rest = n.next;
      n.next = done;
      done = n;
      n = rest;
    }
    head = done;
  }
}
