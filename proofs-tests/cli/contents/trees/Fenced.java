// SPDX-License-Identifier: Apache-2.0
// A map with generic keys, whose checker hands nodes down as bounds.
public class Fenced<K extends Comparable<K>, V> {
  private static final class Node<K, V> {
    K key;
    V value;
    Node<K, V> left;
    Node<K, V> right;
  }

  private Node<K, V> root;

  boolean repOK() { return isBetween(root, null, null); }

  private boolean isBetween(Node<K, V> n, Node<K, V> low, Node<K, V> high) {
    if (n == null) return true;
    if (low != null && n.key.compareTo(low.key) <= 0) return false;
    if (high != null && n.key.compareTo(high.key) >= 0) return false;
    return isBetween(n.left, low, n) && isBetween(n.right, n, high);
  }

  public V get(K key) {
    if (key == null) throw new IllegalArgumentException("no key");
    Node<K, V> at = root;
    while (at != null) {
      int order = key.compareTo(at.key);
      if (order == 0) return at.value;
      at = order < 0 ? at.left : at.right;
    }
    return null;
  }

  public void put(K key, V value) {
    if (key == null) throw new IllegalArgumentException("no key");
    root = with(root, key, value);
  }

  private Node<K, V> with(Node<K, V> n, K key, V value) {
    if (n == null) {
      n = new Node<>();
      n.key = key;
    }
    int order = key.compareTo(n.key);
    if (order < 0) n.left = with(n.left, key, value);
    else if (order > 0) n.right = with(n.right, key, value);
    else n.value = value;
    return n;
  }
}
