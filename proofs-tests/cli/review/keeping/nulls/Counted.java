// SPDX-License-Identifier: Apache-2.0
// A list of elements with a count.
public class Counted<E> {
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

  public void add(E item) {
    Node<E> n = new Node<>();
    n.hash = item.hashCode();
    n.next = first;
    first = n;
    size++;
  }

  // A null element leaves the count too high.
  public void addCountingFirst(E item) {
    size++;
    Node<E> n = new Node<>();
    n.hash = item.hashCode();
    n.next = first;
    first = n;
  }

  public boolean contains(E item) {
    for (Node<E> n = first; n != null; n = n.next) if (item.equals(n.item)) return true;
    return false;
  }

  // A stored element may be null.
  public boolean containsStored(E item) {
    for (Node<E> n = first; n != null; n = n.next) if (n.item.equals(item)) return true;
    return false;
  }

  private static int hash(Object o) {
    return o.hashCode();
  }

  // The same helper also gets a stored null.
  public boolean hasHashOfSecond(E item) {
    int h = hash(item);
    return first != null && first.next != null && hash(first.next.item) == h;
  }

  // The argument is replaced by a stored element, which may be null.
  public int hashOrFirst(E item) {
    if (item == null && first != null) item = first.item;
    else if (item == null) return 0;
    return item.hashCode();
  }

  // The test is the wrong way round, so the method fails on just the null that it means to take.
  public int hashOrZero(E item) {
    return item != null ? 0 : item.hashCode();
  }

  public int lengthOf(String text) {
    return text.length();
  }
}
