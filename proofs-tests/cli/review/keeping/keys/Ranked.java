// SPDX-License-Identifier: Apache-2.0
// No method stores a null key. An interface of the class has a class as its type argument.
public class Ranked<K extends Comparable<K>> implements java.util.function.Supplier<String> {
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

  public String get() {
    return "tree";
  }

  public int compareWithRoot(K key) {
    return root == null || key == null ? 0 : root.key.compareTo(key);
  }
}
