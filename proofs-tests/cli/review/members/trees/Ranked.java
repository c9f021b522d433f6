// SPDX-License-Identifier: Apache-2.0
// A search tree whose nodes know the size of their subtree.
public class Ranked {
  private static final class Node { int key; int size = 1; Node left; Node right; }
  private Node root;
  public boolean valid() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE); }
  private static int size(Node n) { return n == null ? 0 : n.size; }
  private static boolean within(Node n, long low, long high) {
    return n == null || (low < n.key && n.key < high && within(n.left, low, n.key) && within(n.right, n.key, high)
        && n.size == 1 + size(n.left) + size(n.right));
  }
  public void dropMax() { if (root != null) root = dropMax(root); }
  private static Node dropMax(Node n) {
    if (n.right == null) return n.left;
    n.right = dropMax(n.right); n.size = 1 + size(n.left) + size(n.right);
    return n;
  }
  public void dropMin() {
    if (root == null || root.left == null) return;
    Node n = root;
    while (n.left.left != null) n = n.left;
    n.left = n.left.right; n.size--;
    if (n != root) root.size--;
  }
  public void dropMaxShort() { if (root != null) root = dropMaxShort(root); }
  private static Node dropMaxShort(Node n) {
    if (n.right == null) return n.left;
    n.right = dropMaxShort(n.right); n.size = (short) (1 + size(n.left) + size(n.right));
    return n;
  }
}
