// SPDX-License-Identifier: Apache-2.0
import java.util.function.Supplier;

// A sound search tree. An interface of its class has a class as a type argument.
public class Labelled<K extends Comparable<K>> implements Supplier<String> {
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

  public String get() { return "tree"; }

  public boolean contains(K key) {
    for (Node<K> n = root; n != null; ) {
      int c = key.compareTo(n.key);
      if (c == 0) return true;
      n = c < 0 ? n.left : n.right;
    }
    return false;
  }

  public void add(K key) { root = add(root, key); }

  private Node<K> add(Node<K> n, K key) {
    if (n == null) { n = new Node<>(); n.key = key; return n; }
    int c = key.compareTo(n.key);
    if (c < 0) n.left = add(n.left, key);
    if (c > 0) n.right = add(n.right, key);
    return n;
  }

  // The test is not about a key.
  public boolean hasSameRoot(Object other) {
    return other instanceof Labelled && ((Labelled<?>) other).root == root;
  }

  public boolean isRootBelow(K key, Object listener) {
    if (listener instanceof Runnable || root == null || key == null) return false;
    return root.key.compareTo(key) < 0;
  }

  public void replaceRoot(K key) { if (root != null && key != null) root.key = key; }
}
