// SPDX-License-Identifier: Apache-2.0
// A heap of generic keys.
class Generic<K extends Comparable<K>> {
  static class Node<K> {
    K key;
    Node<K> left, right;
  }

  Node<K> root;

  boolean valid() { return ordered(root, null); }

  private boolean ordered(Node<K> n, K least) {
    if (n == null) return true;
    return (least == null || n.key.compareTo(least) >= 0) && ordered(n.left, n.key) && ordered(n.right, n.key);
  }

  Generic() {}

  void swap() { if (root != null) { Node<K> l = root.left; root.left = root.right; root.right = l; } }
  void replace(K key) { if (root != null && key != null) root.key = key; }
  static int twice(int x) { return x + x; }
}
