// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;
import java.util.Objects;

/** A generic deque in a doubly linked ring with a sentinel. */
public class Wreath<T> {
  private static final class Node<T> {
    T item;
    Node<T> prev = this, next = this;
  }

  private final Node<T> end = new Node<>();
  private int size;

  boolean valid() {
    if (end == null || end.next == null || end.next.prev != end) return false;
    int count = 0;
    for (Node<T> n = end.next; n != end; n = n.next) if (++count > size || n.next == null || n.next.prev != n) return false;
    return count == size;
  }

  private void linkAfter(Node<T> before, T item) {
    Node<T> node = new Node<>();
    node.item = item;
    node.prev = before;
    node.next = before.next;
    before.next.prev = node;
    before.next = node;
    size++;
  }

  private T unlink(Node<T> node) {
    node.prev.next = node.next;
    node.next.prev = node.prev;
    size--;
    return node.item;
  }

  public void addFirst(T item) { linkAfter(end, item); }

  public void addLast(T item) { linkAfter(end.prev, item); }

  public T removeFirst() {
    if (size == 0) throw new NoSuchElementException();
    return unlink(end.next);
  }

  public T removeLast() {
    if (size == 0) throw new NoSuchElementException();
    return unlink(end.prev);
  }

  public T getLast() {
    if (size == 0) throw new NoSuchElementException();
    return end.prev.item;
  }

  public boolean remove(T item) {
    for (Node<T> n = end.next; n != end; n = n.next)
      if (Objects.equals(item, n.item)) {
        unlink(n);
        return true;
      }
    return false;
  }

  public void clear() {
    end.next = end.prev = end;
    size = 0;
  }
}
