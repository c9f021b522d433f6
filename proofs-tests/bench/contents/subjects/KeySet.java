// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A generic set in a plain search tree. */
public class KeySet<K extends Comparable<K>> {
  static final class Node<K> {
    K key;
    Node<K> left;
    Node<K> right;
  }

  private Node<K> root;
  private int size;

  boolean valid() {
    return within(root, null, null) && nodes(root) == size;
  }

  private boolean within(Node<K> n, K low, K high) {
    if (n == null) return true;
    if (n.key == null) return false;
    if (low != null && n.key.compareTo(low) <= 0) return false;
    if (high != null && n.key.compareTo(high) >= 0) return false;
    return within(n.left, low, n.key) && within(n.right, n.key, high);
  }

  private int nodes(Node<K> n) {
    return n == null ? 0 : nodes(n.left) + 1 + nodes(n.right);
  }

  // Mutated from here on.
  public K min() {
    if (root == null) return null;
    Node<K> n = root;
    while (n.left != null) {
      n = n.left;
    }
    return n.key;
  }

  public boolean add(K key) {
    if (key == null) throw new IllegalArgumentException();
    int old = size;
    root = joined(root, key);
    return size > old;
  }

  private Node<K> joined(Node<K> n, K key) {
    if (n == null) {
      Node<K> leaf = new Node<>();
      leaf.key = key;
      size += 1;
      return leaf;
    }
    int order = key.compareTo(n.key);
    if (order < 0) n.left = joined(n.left, key);
    if (order > 0) n.right = joined(n.right, key);
    return n;
  }

  public boolean contains(K key) {
    if (key == null) return false;
    Node<K> n = root;
    while (n != null) {
      int order = key.compareTo(n.key);
      if (order == 0) return true;
      n = order < 0 ? n.left : n.right;
    }
    return false;
  }

  public K ceiling(K key) {
    if (key == null) throw new IllegalArgumentException();
    Node<K> n = atLeast(root, key);
    return n == null ? null : n.key;
  }

  private Node<K> atLeast(Node<K> n, K key) {
    if (n == null) return null;
    if (key.compareTo(n.key) > 0) return atLeast(n.right, key);
    Node<K> nearer = atLeast(n.left, key);
    return nearer == null ? n : nearer;
  }

  public void removeMax() {
    if (root == null) throw new NoSuchElementException();
    root = withoutLast(root);
    size -= 1;
  }

  private Node<K> withoutLast(Node<K> n) {
    if (n.right == null) return n.left;
    n.right = withoutLast(n.right);
    return n;
  }

  public void clear() {
    root = null;
    size = 0;
  }
}
