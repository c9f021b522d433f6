// SPDX-License-Identifier: Apache-2.0
// A sorted list in which a method with a test of the class unlinks the head.
public class Popping<K extends Comparable<K>> {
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

  public void put(K key) { if (key != null) { first = new Node<>(); first.key = key; } }

  public void pop() { if (first != null && !(first.key instanceof String)) first = first.next; }
}
