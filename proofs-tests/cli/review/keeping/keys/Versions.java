// SPDX-License-Identifier: Apache-2.0
// A search tree that holds versions, among other keys.
public class Versions<K extends Comparable<K>> {
  public static final class Version implements Comparable<Version> {
    int major;

    public int compareTo(Version other) {
      return Integer.compare(major, other.major);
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

  // The root's key overtakes its right child.
  public void bumpRoot() {
    if (root != null && root.key instanceof Version) ((Version) root.key).major++;
  }
}
