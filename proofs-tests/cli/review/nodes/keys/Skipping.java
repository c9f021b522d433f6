// SPDX-License-Identifier: Apache-2.0
// A sorted list in which a method with a test of the class only unlinks, through a variable.
public class Skipping<K extends Comparable<K>> {
  static class Node<K> {
    K key;
    Node<K> next;
  }

  private Node<K> first;

  boolean valid() { return sorted(first); }

  private boolean sorted(Node<K> n) {
    return n == null || n.next == null || (n.key.compareTo(n.next.key) < 0 && sorted(n.next));
  }

  public boolean startsBelow(K key) { return key != null && first != null && first.key.compareTo(key) < 0; }

  public void dropFor(Object o) {
    if (!(o instanceof String) || first == null) return;
    Node<K> rest = first.next;
    first = rest;
  }
}
