// SPDX-License-Identifier: Apache-2.0
// A search tree whose methods treat some classes of keys apart.
public class FastPath<K extends Comparable<K>> {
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

  // The difference of two integers is taken the wrong way round.
  public void addBelowRoot(K key) {
    if (key == null || root == null || root.left != null) return;
    boolean isLess = key instanceof Integer && root.key instanceof Integer
        ? (Integer) root.key < (Integer) key
        : key.compareTo(root.key) < 0;
    if (isLess) root.left = new Node<>(key);
  }

  // An empty text has no first letter.
  public int initial(K key) {
    return key instanceof String ? ((String) key).charAt(0) : 0;
  }

  // This fails for every key but a number.
  public int rootAsNumber() {
    return root == null ? 0 : ((Number) root.key).intValue();
  }
}
