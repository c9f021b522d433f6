// SPDX-License-Identifier: Apache-2.0
// A sorted list whose methods call requireNonNull on arguments and on other values.
import java.util.Objects;

public class Sorted<K extends Comparable<K>> {
  static class Node<K> {
    K key;
    Node<K> next;
  }

  private Node<K> first;

  boolean valid() { return sorted(first); }

  private boolean sorted(Node<K> n) {
    return n == null || n.next == null || (n.key.compareTo(n.next.key) < 0 && sorted(n.next));
  }

  public void only(K key) { Objects.requireNonNull(key); first = new Node<>(); first.key = key; }

  public boolean has(K key) {
    Objects.requireNonNull(key, "key");
    for (Node<K> n = first; n != null; n = n.next) if (key.compareTo(n.key) == 0) return true;
    return false;
  }
}
