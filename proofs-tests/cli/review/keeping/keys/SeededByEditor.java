// SPDX-License-Identifier: Apache-2.0
// An inner class may leave a null key in the root, on which compareWithRoot fails.
public class SeededByEditor<K extends Comparable<K>> {
  static class Node<K> {
    K key;
    Node<K> left, right;

    Node(K key) {
      this.key = key;
    }
  }

  private Node<K> root;

  boolean valid() {
    return ordered(root, null, null);
  }

  private boolean ordered(Node<K> n, K low, K high) {
    if (n == null) return true;
    if (low != null && n.key.compareTo(low) <= 0) return false;
    if (high != null && n.key.compareTo(high) >= 0) return false;
    return ordered(n.left, low, n.key) && ordered(n.right, n.key, high);
  }

  public class Editor {
    public void plant(K key) {
      if (root == null) root = new Node<>(key);
    }
  }

  public Editor editor() {
    return new Editor();
  }

  public int compareWithRoot(K key) {
    return root == null || key == null ? 0 : root.key.compareTo(key);
  }
}
