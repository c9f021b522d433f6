// SPDX-License-Identifier: Apache-2.0
// A search tree whose keys may be stamps.
public class Stamps<K extends Comparable<K>> {
  public static final class Stamp implements Comparable<Stamp> {
    int period;

    public int compareTo(Stamp other) {
      return Integer.compare(period, other.period);
    }
  }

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

  // A stamp may have the period 0.
  public int rateOfRoot() {
    return root != null && root.key instanceof Stamp ? 60 / ((Stamp) root.key).period : 0;
  }

  // A stored text may be empty.
  public int initialOfRoot() {
    return root != null && root.key instanceof String ? ((String) root.key).charAt(0) : 0;
  }

  // A stored number may be 0.
  public int inverseOfRoot() {
    return root != null && root.key instanceof Integer ? 60 / (Integer) root.key : 0;
  }

  // A stamp as an argument may have the period 0.
  public int rateOf(K key) {
    return key instanceof Stamp ? 60 / ((Stamp) key).period : 0;
  }
}
