// SPDX-License-Identifier: Apache-2.0
/** A generic stack in nodes. */
public class Links<T> {
  static final class Node<T> {
    T item;
    Node<T> next;
  }

  private Node<T> head;
  private int size;

  boolean repOK() {
    int count = 0;
    for (Node<T> n = head; n != null; n = n.next) if (++count > size) return false;
    return count == size;
  }

  public void push(T item) {
    Node<T> n = new Node<>();
    n.item = item;
    n.next = head;
    head = n;
    size++;
  }

  public boolean contains(T item) {
    for (Node<T> n = head; n != null; n = n.next) if (java.util.Objects.equals(item, n.item)) return true;
    return false;
  }
}
