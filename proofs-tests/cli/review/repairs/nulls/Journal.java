// SPDX-License-Identifier: Apache-2.0
// A list with a count, whose methods also have a throw.
public class Journal<E> {
  static class Node {
    int hash;
    Node next;
  }

  private Node first;
  private int size;

  boolean valid() { return size == length(first); }

  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }

  private void link(int hash) { Node n = new Node(); n.hash = hash; n.next = first; first = n; }

  public void add(int day, E item) {
    if (day < 0) throw new IllegalArgumentException();
    link(item.hashCode());
    size++;
  }

  public void addWithFinally(int day, E item) {
    if (day < 0) throw new IllegalArgumentException();
    size++;
    int hash = 0;
    try { hash = item.hashCode(); } finally { link(hash); }
  }

  // From five nodes on, the count is raised too early.
  public void addEarlyIfLong(int day, E item) {
    if (day < 0) throw new IllegalArgumentException();
    boolean isLong = size >= 5;
    if (isLong) size++;
    link(item.hashCode());
    if (!isLong) size++;
  }
}
