// SPDX-License-Identifier: Apache-2.0
// A search tree in which a method without the implied keys takes the child of a given node.
public class Grafting<K extends Comparable<K>> {
  public static final class Stamp implements Comparable<Stamp> {
    public int compareTo(Stamp other) { return 0; }
  }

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

  public boolean isAbove(K key) { return key != null && root != null && root.key.compareTo(key) > 0; }

  Stamp restart(Node<K> n) {
    if (n != null && n.left != null && n.left.left == null && n.left.right == null) root = n.left;
    return new Stamp();
  }
}
