// SPDX-License-Identifier: Apache-2.0
// A search tree that refuses a null key by a NullPointerException, and has a checker whose helper reads an enum.
import java.util.Objects;

public class Lookup<K extends Comparable<K>> {
  enum Mark { LIVE, DEAD }

  static class Node<K> {
    K key;
    Node<K> left, right;
    Mark mark;
  }

  private Node<K> root;

  boolean valid() { return depth(root, null, null) >= 0; }
  boolean isLive() { return !isDead(root) && depth(root, null, null) >= 0; }

  private boolean isDead(Node<K> n) { return n != null && n.mark == Mark.DEAD; }

  private int depth(Node<K> n, K low, K high) {
    if (n == null) return 0;
    if (low != null && n.key.compareTo(low) <= 0) return -1;
    if (high != null && n.key.compareTo(high) >= 0) return -1;
    return depth(n.left, low, n.key) < 0 || depth(n.right, n.key, high) < 0 ? -1 : 0;
  }

  public boolean has(K key) { return has(root, Objects.requireNonNull(key)); }

  public boolean holds(K key) {
    if (key == null) throw new NullPointerException("key");
    return has(root, key);
  }

  // The refusal comes after a write that breaks the order.
  public boolean mirrorFirst(K key) {
    if (key == null) mirror();
    return has(root, Objects.requireNonNull(key));
  }

  public void mirror() { if (root != null) { Node<K> l = root.left; root.left = root.right; root.right = l; } }

  private boolean has(Node<K> n, K key) {
    if (n == null) return false;
    int c = key.compareTo(n.key);
    return c == 0 || has(c < 0 ? n.left : n.right, key);
  }
}
