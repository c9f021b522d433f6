// SPDX-License-Identifier: Apache-2.0
/** The checker hands nodes down as bounds, and a loop inserts a generic key. */
public class Bounded<K extends Comparable<K>> {
  static class Node<K> {
    K key;
    Node<K> left, right;
    Node(K key) { this.key = key; }
  }

  private Node<K> root;

  public void add(K key) {
    if (key == null) throw new IllegalArgumentException();
    if (root == null) {
      root = new Node<>(key);
      return;
    }
    for (Node<K> n = root;;) {
      int c = key.compareTo(n.key);
      if (c == 0) return;
      if (c < 0) {
        if (n.left == null) {
          n.left = new Node<>(key);
          return;
        }
        n = n.left;
      } else {
        if (n.right == null) {
          n.right = new Node<>(key);
          return;
        }
        n = n.right;
      }
    }
  }

  private boolean ok(Node<K> n, Node<K> low, Node<K> high) {
    if (n == null) return true;
    if (n.key == null || (low != null && n.key.compareTo(low.key) <= 0)
        || (high != null && n.key.compareTo(high.key) >= 0))
      return false;
    return ok(n.left, low, n) && ok(n.right, n, high);
  }

  public boolean repOK() { return ok(root, null, null); }
}
