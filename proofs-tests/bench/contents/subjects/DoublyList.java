// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;
import java.util.Objects;

/** A generic deque in a doubly linked list that ends in null on both sides. */
public class DoublyList<T> {
  static final class Node<T> {
    T value;
    Node<T> prev;
    Node<T> next;
  }

  private Node<T> head;
  private Node<T> tail;
  private int size;

  boolean valid() {
    int count = 0;
    Node<T> last = null;
    for (Node<T> n = head; n != null; n = n.next) {
      if (++count > size || n.prev != last) return false;
      last = n;
    }
    return count == size && last == tail;
  }

  // Mutated from here on.
  private void link(Node<T> before, Node<T> after, T value) {
    Node<T> node = new Node<>();
    node.value = value;
    node.prev = before;
    node.next = after;
    if (before == null) head = node;
    if (before != null) before.next = node;
    if (after == null) tail = node;
    if (after != null) after.prev = node;
    size += 1;
  }

  private void unlink(Node<T> n) {
    if (n.prev == null) head = n.next;
    if (n.prev != null) n.prev.next = n.next;
    if (n.next == null) tail = n.prev;
    if (n.next != null) n.next.prev = n.prev;
    size -= 1;
  }

  public void addFirst(T value) {
    link(null, head, value);
  }

  public void addLast(T value) {
    link(tail, null, value);
  }

  public T removeLast() {
    if (size == 0) throw new NoSuchElementException();
    T old = tail.value;
    unlink(tail);
    return old;
  }

  public T peekFirst() {
    if (head == null) return null;
    return head.value;
  }

  public boolean remove(T value) {
    Node<T> n = head;
    while (n != null) {
      if (Objects.equals(value, n.value)) {
        unlink(n);
        return true;
      }
      n = n.next;
    }
    return false;
  }
}
