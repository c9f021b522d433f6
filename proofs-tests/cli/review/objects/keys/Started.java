// SPDX-License-Identifier: Apache-2.0
// A search tree whose constructor tests the class of its argument and may store a null key.
public class Started<K extends Comparable<K>> {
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

  private boolean isText;

  // After a null, `contains` fails.
  public Started(K first) {
    root = new Node<>();
    root.key = first;
    isText = first instanceof String;
  }
}
