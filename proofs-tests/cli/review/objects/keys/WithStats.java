// SPDX-License-Identifier: Apache-2.0
// A sound search tree that returns a comparable summary.
public class WithStats<K extends Comparable<K>> {
  public static final class Stats implements Comparable<Stats> {
    int depth;

    public int compareTo(Stats other) { return other == null ? 1 : Integer.compare(depth, other.depth); }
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

  public Stats find(K key) { Stats s = new Stats(); s.depth = contains(key) ? 1 : 0; return s; }
  public void flip() { if (root != null) mirror(); }
  public void dropLeft() { if (root != null) root.left = null; }
}
