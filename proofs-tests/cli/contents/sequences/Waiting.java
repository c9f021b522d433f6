// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;
import java.util.Objects;

/** A generic linked queue that refuses null. */
public class Waiting<T> {
  private class Node {
    T item;
    Node next;
  }

  private Node first, last;
  private int size;

  boolean valid() {
    int count = 0;
    Node before = null;
    for (Node n = first; n != null; before = n, n = n.next) if (++count > size || n.item == null) return false;
    return count == size && before == last;
  }

  public void enqueue(T item) {
    Objects.requireNonNull(item);
    Node node = new Node();
    node.item = item;
    if (last == null) first = node; else last.next = node;
    last = node;
    size++;
  }

  public T dequeue() {
    if (first == null) throw new NoSuchElementException("empty");
    T item = first.item;
    first = first.next;
    if (first == null) last = null;
    size--;
    return item;
  }

  public T peek() { return first == null ? null : first.item; }

  public boolean contains(T item) {
    for (Node n = first; n != null; n = n.next) if (n.item.equals(item)) return true;
    return false;
  }

  public int size() { return size; }

  public boolean isEmpty() { return size == 0; }
}
