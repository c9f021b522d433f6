// SPDX-License-Identifier: Apache-2.0
/** A generic priority queue in a search tree. Different elements may compare as equal. */
public class Chores<T extends Comparable<T>> {
  static final class Node<T> {
    T item;
    Node<T> left, right;
  }

  private Node<T> root;

  boolean repOK() { return sorted(root, null, null); }

  private boolean sorted(Node<T> n, T from, T to) {
    if (n == null) return true;
    if (from != null && n.item.compareTo(from) < 0) return false;
    if (to != null && n.item.compareTo(to) >= 0) return false;
    return sorted(n.left, from, n.item) && sorted(n.right, n.item, to);
  }

  private Node<T> added(Node<T> n, T item) {
    if (n == null) {
      n = new Node<>();
      n.item = item;
    } else if (item.compareTo(n.item) < 0) n.left = added(n.left, item);
    else n.right = added(n.right, item);
    return n;
  }

  private Node<T> withoutLeast(Node<T> n) {
    if (n.left == null) return n.right;
    n.left = withoutLeast(n.left);
    return n;
  }

  public void add(T item) {
    if (item == null) throw new NullPointerException();
    root = added(root, item);
  }

  public T min() {
    if (root == null) return null;
    Node<T> n = root;
    while (n.left != null) n = n.left;
    return n.item;
  }

  public void deleteMin() {
    if (root != null) root = withoutLeast(root);
  }
}
