// SPDX-License-Identifier: Apache-2.0
import java.util.Comparator;

// A search tree in the order of its comparator.
public class Ordered<K extends Comparable<K>> {
  static class Node<K> {
    K key;
    Node<K> left, right;

    Node(K key) {
      this.key = key;
    }
  }

  private Comparator<K> order;
  private Node<K> root;

  boolean valid() {
    return order != null && ordered(root, null, null);
  }

  private boolean ordered(Node<K> n, K low, K high) {
    if (n == null) return true;
    if (low != null && order.compare(n.key, low) <= 0) return false;
    if (high != null && order.compare(n.key, high) >= 0) return false;
    return ordered(n.left, low, n.key) && ordered(n.right, n.key, high);
  }

  public void addLeft(K key) {
    if (key != null && root != null && root.left == null && order.compare(key, root.key) < 0) root.left = new Node<>(key);
  }

  // This forgets the comparator.
  public void addLeftNaturally(K key) {
    if (key != null && root != null && root.left == null && key.compareTo(root.key) < 0) root.left = new Node<>(key);
  }

  // Keys that are not equal may tie.
  public void addLeftUnlessEqual(K key) {
    if (key != null && root != null && root.left == null && !key.equals(root.key) && order.compare(key, root.key) <= 0)
      root.left = new Node<>(key);
  }

  // Keys that differ in their own order may tie in that of the comparator.
  public void addLeftUnlessSame(K key) {
    if (key != null && root != null && root.left == null && key.compareTo(root.key) != 0 && order.compare(key, root.key) <= 0)
      root.left = new Node<>(key);
  }

  public void reorder(Comparator<K> other) {
    if (other != null) order = other;
  }

  public void reverse() {
    order = order.reversed();
  }

  // The other tree may have another order.
  public void takeFrom(Ordered<K> other) {
    if (other != null) root = other.root;
  }

  @SuppressWarnings("unchecked")
  public void takeFromAny(Object other) {
    if (other instanceof Ordered && ((Ordered<K>) other).valid()) root = ((Ordered<K>) other).root;
  }
}
