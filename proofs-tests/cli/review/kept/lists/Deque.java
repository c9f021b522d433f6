// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A ring with a sentinel. */
public class Deque<T> {
  private static class Node<T> {
    T item;
    Node<T> prev = this, next = this;
  }

  private final Node<T> end = new Node<>();
  private int size;

  public void addLast(T item) {
    Node<T> n = new Node<>();
    n.item = item;
    n.prev = end.prev;
    n.next = end;
    end.prev.next = n;
    end.prev = n;
    size++;
  }

  public T removeFirst() {
    if (end.next == end) throw new NoSuchElementException();
    Node<T> n = end.next;
    end.next = n.next;
    n.next.prev = end;
    size--;
    return n.item;
  }

  public boolean repOK() {
    if (end == null) return false;
    int n = 0;
    Node<T> p = end;
    do {
      if (p.next == null || p.next.prev != p) return false;
      p = p.next;
      n++;
    } while (p != end);
    return n == size + 1;
  }
}
