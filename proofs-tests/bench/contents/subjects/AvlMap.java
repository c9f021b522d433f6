// SPDX-License-Identifier: Apache-2.0
/** An AVL tree from numbers to objects. */
public class AvlMap<V> {
  static final class Node<V> {
    int key;
    V value;
    int height;
    Node<V> left;
    Node<V> right;
  }

  private Node<V> root;

  boolean valid() {
    return within(root, Long.MIN_VALUE, Long.MAX_VALUE) && balanced(root);
  }

  private boolean within(Node<V> n, long low, long high) {
    return n == null || low < n.key && n.key < high && within(n.left, low, n.key) && within(n.right, n.key, high);
  }

  private boolean balanced(Node<V> n) {
    if (n == null) return true;
    int a = height(n.left);
    int b = height(n.right);
    return a <= b + 1 && b <= a + 1 && n.height == Math.max(a, b) + 1 && balanced(n.left) && balanced(n.right);
  }

  private int height(Node<V> n) {
    return n == null ? 0 : n.height;
  }

  // Mutated from here on.
  public void put(int key, V value) {
    root = stored(root, key, value);
  }

  private Node<V> stored(Node<V> n, int key, V value) {
    if (n == null) {
      Node<V> leaf = new Node<>();
      leaf.key = key;
      leaf.value = value;
      return measured(leaf);
    }
    if (key == n.key) {
      n.value = value;
      return n;
    }
    if (key < n.key) {
      n.left = stored(n.left, key, value);
    } else {
      n.right = stored(n.right, key, value);
    }
    return restored(n);
  }

  private Node<V> measured(Node<V> n) {
    n.height = Math.max(height(n.left), height(n.right)) + 1;
    return n;
  }

  private Node<V> rotatedLeft(Node<V> n) {
    Node<V> pivot = n.right;
    n.right = pivot.left;
    pivot.left = measured(n);
    return measured(pivot);
  }

  private Node<V> rotatedRight(Node<V> n) {
    Node<V> pivot = n.left;
    n.left = pivot.right;
    pivot.right = measured(n);
    return measured(pivot);
  }

  private Node<V> restored(Node<V> n) {
    if (height(n.left) > height(n.right) + 1) {
      if (height(n.left.right) > height(n.left.left)) n.left = rotatedLeft(n.left);
      return rotatedRight(n);
    }
    if (height(n.right) > height(n.left) + 1) {
      if (height(n.right.left) > height(n.right.right)) n.right = rotatedRight(n.right);
      return rotatedLeft(n);
    }
    return measured(n);
  }

  public V get(int key) {
    return found(root, key);
  }

  private V found(Node<V> n, int key) {
    if (n == null) return null;
    if (key == n.key) return n.value;
    return found(key < n.key ? n.left : n.right, key);
  }

  public Integer floor(int key) {
    Node<V> n = atMost(root, key);
    if (n == null) return null;
    return n.key;
  }

  private Node<V> atMost(Node<V> n, int key) {
    if (n == null) return null;
    if (key < n.key) return atMost(n.left, key);
    Node<V> nearer = atMost(n.right, key);
    return nearer == null ? n : nearer;
  }
}
