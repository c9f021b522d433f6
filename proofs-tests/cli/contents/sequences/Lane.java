// SPDX-License-Identifier: Apache-2.0
import java.util.AbstractQueue;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** A queue of java.util, whose first node becomes the sentinel when it is taken. */
public class Lane<T> extends AbstractQueue<T> {
  private static final class Node<T> {
    T item;
    Node<T> next;
  }

  private Node<T> head = new Node<>(), tail = head;
  private int size;

  boolean valid() {
    if (head == null) return false;
    int count = 0;
    Node<T> last = head;
    for (; last.next != null; last = last.next) if (++count > size || last.next.item == null) return false;
    return count == size && last == tail;
  }

  @Override public boolean offer(T item) {
    if (item == null) throw new NullPointerException();
    Node<T> node = new Node<>();
    node.item = item;
    tail = tail.next = node;
    size++;
    return true;
  }

  @Override public T poll() {
    if (head == tail) return null;
    head = head.next;
    T item = head.item;
    head.item = null;
    size--;
    return item;
  }

  @Override public T peek() { return size == 0 ? null : head.next.item; }

  @Override public T element() {
    if (size == 0) throw new NoSuchElementException();
    return head.next.item;
  }

  @Override public boolean contains(Object item) {
    for (Node<T> n = head.next; n != null; n = n.next) if (n.item.equals(item)) return true;
    return false;
  }

  @Override public int size() { return size; }

  @Override public Iterator<T> iterator() throws UnsupportedOperationException { throw new UnsupportedOperationException(); }
}
