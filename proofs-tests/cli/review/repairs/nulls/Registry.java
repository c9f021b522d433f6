// SPDX-License-Identifier: Apache-2.0
// A list with a count. A null element is refused by the error that it causes.
public class Registry<E> {
  static class Node<E> {
    E item;
    int hash;
    Node<E> next;
  }

  private Node<E> first;
  private int size;

  boolean valid() { return size == length(first); }

  private int length(Node<E> n) { return n == null ? 0 : 1 + length(n.next); }

  private void link(int hash) { Node<E> n = new Node<>(); n.hash = hash; n.next = first; first = n; }

  public void add(E item) { int hash = item.hashCode(); link(hash); size++; }
  public void addInline(E item) { link(item.hashCode()); size++; }
  public void addSecondArgument(long stamp, E item) { size++; int hash = item.hashCode(); link(hash); }
  public static <E> void addTo(Registry<E> to, E item) { if (to != null) { to.size++; int hash = item.hashCode(); to.link(hash); } }
  public void addRequired(E item) { size++; link(java.util.Objects.requireNonNull(item).hashCode()); }
  public void addWithFinally(E item) { size++; int hash = 0; try { hash = item.hashCode(); } finally { link(hash); } }
  public void addToOther(Registry<E> other, E item) { if (other != null && other != this) { other.size++; int hash = item.hashCode(); other.link(hash); } }

  // From five nodes on, the count is raised too early.
  public void addEarlyIfLong(E item) {
    boolean isLong = size >= 5;
    if (isLong) size++;
    int hash = item.hashCode(); link(hash);
    if (!isLong) size++;
  }

  public class Appender {
    public void append(E item) { size++; int hash = item.hashCode(); link(hash); }
  }

  // The sixth node is not counted.
  public void addChecked(int hash) {
    if (hash < 0) throw new IllegalArgumentException();
    link(hash);
    if (size != 5) size++;
  }

  // A list of five nodes keeps its count.
  public void removeFirst() {
    if (first == null) throw new java.util.NoSuchElementException();
    first = first.next;
    if (size != 5) size--;
  }

  // The sixth node is not counted.
  public void addLosingCount(E item) { int hash = item.hashCode(); link(hash); if (size != 5) size++; }

  public void removeSoundly() {
    if (first == null) throw new java.util.NoSuchElementException();
    first = first.next;
    size--;
  }

  // The same throw is also reached in a list of five nodes, with a broken count.
  public void reserve(int amount) {
    if (size == 5 && amount < 0) size++;
    if (amount < 0) throw new IllegalArgumentException();
  }

  // A list of five nodes divides by zero.
  public int share(int total) {
    if (total < 0) throw new IllegalArgumentException();
    return total / (length(first) - 5);
  }
}
