// SPDX-License-Identifier: Apache-2.0
// A generic tree with a sentinel and enum colors, whose checker excludes a red pair.
public class RedPair<T> {
  private enum Color { RED, BLACK }
  public static final class Node<T> {
    private T item; private Color color; private int hits; private Node<T> left; private Node<T> right;
  }
  private final Node<T> nil = new Node<>();
  private Node<T> root = nil;
  public boolean valid() { return root != null && ok(root, Color.RED); }
  private boolean ok(Node<T> n, Color above) {
    if (n == nil) return true;
    if (n == null || n.item == null || n.hits < 0 || (n.color == Color.RED && above == Color.RED)) return false;
    return ok(n.left, n.color) && ok(n.right, n.color);
  }
  public void plant(T item) {
    if (item == null) return;
    Node<T> n = new Node<>(); n.item = item; n.color = Color.BLACK; n.hits = 1; n.left = nil; n.right = nil;
    root = n;
  }
  public Node<T> top() { return root == nil ? null : root; }
  public void forget(Node<T> n) { if (n != null) n.hits = 0; }
  public void mirror() { if (root != nil) { Node<T> t = root.left; root.left = root.right; root.right = t; } }
}
