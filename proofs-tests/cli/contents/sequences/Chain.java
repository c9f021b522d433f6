// SPDX-License-Identifier: Apache-2.0
/** A singly linked list of numbers, with indices. */
public class Chain {
  private static final class Node {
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

  private Node nodeAt(int index) {
    Node n = head;
    for (int i = 0; i < index; i++) n = n.next;
    return n;
  }

  public void add(int value) {
    Node node = new Node();
    node.value = value;
    if (head == null) {
      head = node;
    } else {
      Node last = head;
      while (last.next != null) last = last.next;
      last.next = node;
    }
    size++;
  }

  public void insert(int index, int value) {
    if (index < 0 || index > size) throw new IndexOutOfBoundsException();
    Node node = new Node();
    node.value = value;
    if (index == 0) {
      node.next = head;
      head = node;
    } else {
      Node before = nodeAt(index - 1);
      node.next = before.next;
      before.next = node;
    }
    size++;
  }

  public int get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    return nodeAt(index).value;
  }

  public boolean remove(int value) {
    for (Node before = null, n = head; n != null; before = n, n = n.next)
      if (n.value == value) {
        if (before == null) head = n.next; else before.next = n.next;
        size--;
        return true;
      }
    return false;
  }

  public int indexOf(int value) {
    int index = 0;
    for (Node n = head; n != null; n = n.next, index++) if (n.value == value) return index;
    return -1;
  }

  public void reverse() {
    Node done = null;
    for (Node n = head; n != null; ) {
      Node rest = n.next;
      n.next = done;
      done = n;
      n = rest;
    }
    head = done;
  }
}
