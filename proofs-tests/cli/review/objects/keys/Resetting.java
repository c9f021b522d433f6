// SPDX-License-Identifier: Apache-2.0
// A search tree in which one method tests the class of its argument and stores a null key.
public class Resetting<K extends Comparable<K>> {
  static class Node<K> {
    K key;
    Node<K> left, right;
  }

  private Node<K> root;

  boolean valid() { return ordered(root, null, null); }

  private boolean ordered(Node<K> n, K low, K high) {
    if (n == null) return true;
    if (low != null && n.key.compareTo(low) <= 0) return false;
    if (high != null && n.key.compareTo(high) >= 0) return false;
    return ordered(n.left, low, n.key) && ordered(n.right, n.key, high);
  }

  private void mirror() { Node<K> l = root.left; root.left = root.right; root.right = l; }

  public boolean contains(K key) {
    if (key == null) return false;
    Node<K> n = root;
    while (n != null) {
      int c = key.compareTo(n.key);
      if (c == 0) return true;
      n = c < 0 ? n.left : n.right;
    }
    return false;
  }

  // Afterwards `contains` fails on the null key.
  public void reset(K key) { root = new Node<>(); if (key instanceof Integer) root.key = key; }
}
