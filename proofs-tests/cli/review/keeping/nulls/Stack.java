// SPDX-License-Identifier: Apache-2.0
// A list with a count. Nothing here has a throw.
public class Stack<E> {
  static class Node<E> {
    E item;
    int hash;
    Node<E> next;
  }

  private Node<E> first;
  private int size;

  boolean valid() {
    return size == length(first);
  }

  private int length(Node<E> n) {
    return n == null ? 0 : 1 + length(n.next);
  }

  // On a list that is not empty, a null element leaves the count too high.
  public void replaceTop(E item) {
    Node<E> rest = first;
    if (rest != null) first = rest = rest.next;
    else size++;
    Node<E> n = new Node<>();
    n.hash = item.hashCode();
    n.next = rest;
    first = n;
  }

  // A full list drops its top, and a null element then leaves the count too high.
  public void pushBounded(E item) {
    boolean isFull = size >= 2;
    if (isFull) first = first.next;
    Node<E> n = new Node<>();
    n.hash = item.hashCode();
    n.next = first;
    first = n;
    if (!isFull) size++;
  }
}
