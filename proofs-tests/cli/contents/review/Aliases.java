// SPDX-License-Identifier: Apache-2.0
/** A map from generic keys to objects in a search tree. */
public class Aliases<K extends Comparable<K>> {
  static final class Node<K> {
    K key;
    Object value;
    Node<K> left, right;
  }

  private Node<K> root;

  boolean repOK() { return sorted(root, null, null); }

  private boolean sorted(Node<K> n, K from, K to) {
    if (n == null) return true;
    if (from != null && n.key.compareTo(from) <= 0) return false;
    if (to != null && n.key.compareTo(to) >= 0) return false;
    return sorted(n.left, from, n.key) && sorted(n.right, n.key, to);
  }

  private Node<K> stored(Node<K> n, K key, Object value) {
    if (n == null) {
      n = new Node<>();
      n.key = key;
      n.value = value;
      return n;
    }
    int side = key.compareTo(n.key);
    if (side < 0) n.left = stored(n.left, key, value);
    else if (side > 0) n.right = stored(n.right, key, value);
    else n.value = value;
    return n;
  }

  private Object valueOf(K key) {
    for (Node<K> n = root; n != null; ) {
      int order = key.compareTo(n.key);
      if (order == 0) return n.value;
      n = order < 0 ? n.left : n.right;
    }
    return null;
  }

  public Object put(K key, Object value) {
    if (key == null) throw new NullPointerException();
    Object old = valueOf(key);
    root = stored(root, key, value);
    return old;
  }

  public Object get(K key) { return key == null ? null : valueOf(key); }
}
