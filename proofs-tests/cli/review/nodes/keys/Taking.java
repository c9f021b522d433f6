// SPDX-License-Identifier: Apache-2.0
// A sorted list in which a method with a test of the class links the successor of a given node.
public class Taking<K extends Comparable<K>> {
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

  void takeFor(Object o, Node<K> n) {
    if (o instanceof String && n != null && n.next != null && n.next.next == null) first = n.next;
  }
}
