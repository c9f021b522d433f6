// SPDX-License-Identifier: Apache-2.0
import java.util.Objects;

/** A doubly linked list whose removal first finds a node, and then unlinks it. */
public class Rungs<E> {
  private static final class Node<E> {
    E item;
    Node<E> prev;
    Node<E> next;
  }

  private Node<E> head;
  private Node<E> tail;
  private int size;

  boolean valid() {
    int count = 0;
    Node<E> before = null;
    for (Node<E> n = head; n != null; before = n, n = n.next, count++)
      if (n.prev != before || n.item == null) return false;
    return before == tail && count == size;
  }

  public void add(E item) {
    Node<E> node = new Node<>();
    node.item = Objects.requireNonNull(item);
    node.prev = tail;
    if (tail == null) head = node; else tail.next = node;
    tail = node;
    size++;
  }

  public E get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    Node<E> n = head;
    for (int i = 0; i < index; i++) n = n.next;
    return n.item;
  }

  public boolean remove(E item) {
    Node<E> node = find(item);
    if (node == null) return false;
    unlink(node);
    return true;
  }

  private Node<E> find(E item) {
    for (Node<E> n = head; n != null; n = n.next) if (n.item.equals(item)) return n;
    return null;
  }

  private void unlink(Node<E> node) {
    if (node.prev == null) head = node.next; else node.prev.next = node.next;
    if (node.next == null) tail = node.prev; else node.next.prev = node.prev;
    node.prev = null;
    node.next = null;
    size--;
  }
}
