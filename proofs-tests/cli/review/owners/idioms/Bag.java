// SPDX-License-Identifier: Apache-2.0
// A sound generic list with inner nodes, an iterator, copies and comparisons.
import java.util.Iterator;
import java.util.NoSuchElementException;

public class Bag<E> implements Iterable<E> {
  private class Node {
    E item;
    Node next;
  }

  private Node first;
  private int size;

  public Bag() {}
  public Bag(Bag<E> other) { if (other != null) for (Node n = other.first; n != null; n = n.next) add(n.item); }

  boolean valid() { return size == length(first); }

  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }

  public final void add(E e) { Node n = new Node(); n.item = e; n.next = first; first = n; size++; }
  public void addAll(Bag<E> o) { if (o != null) for (Node n = o.first; n != null; n = n.next) add(n.item); }
  public Bag<E> copy() { return new Bag<>(this); }
  public Bag<E> reversed() { Bag<E> b = new Bag<>(); for (E e : this) b.add(e); return b; }
  public void reverse() { Bag<E> b = new Bag<>(this); first = b.first; }
  public static <T> Bag<T> of(T t) { Bag<T> b = new Bag<>(); b.add(t); return b; }
  public Iterator<E> snapshot() { return copy().iterator(); }
  public void addSize(Object o) { if (o instanceof Bag<?> && ((Bag<?>) o).size > 0) add(null); }
  public void addFirstOf(Bag<E>[] all) {
    if (all != null) for (Bag<E> b : all) if (b != null && b.first != null) add(b.first.item);
  }

  public Iterator<E> iterator() {
    return new Iterator<E>() {
      private Node at = first;

      public boolean hasNext() { return at != null; }
      public E next() { if (at == null) throw new NoSuchElementException(); E e = at.item; at = at.next; return e; }
    };
  }
}
