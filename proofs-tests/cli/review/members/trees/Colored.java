// SPDX-License-Identifier: Apache-2.0
// A search tree without two red nodes in a row.
public class Colored {
  private static final class Node { int key; boolean red; Node left; Node right; }
  private Node root;
  public boolean valid() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE, false); }
  private static boolean within(Node n, long low, long high, boolean belowRed) {
    if (n == null) return true;
    if (n.key <= low || n.key >= high || (belowRed && n.red)) return false;
    return within(n.left, low, n.key, n.red) && within(n.right, n.key, high, n.red);
  }
  public void blacken(int key) {
    Node n = root;
    while (n != null && n.key != key) n = key < n.key ? n.left : n.right;
    if (n != null) n.red = false;
  }
  public void dropMin() { if (root != null) root = dropMin(root); }
  private static Node dropMin(Node n) { if (n.left == null) return n.right; n.left = dropMin(n.left); return n; }
  public void dropMax() { if (root != null) root = dropMax(root); }
  private static Node dropMax(Node n) {
    if (n.right == null) { if (n.left != null) n.left.red = false; return n.left; }
    n.right = dropMax(n.right);
    return n;
  }
  public void reddenMin() {
    Node n = root;
    if (n == null || n.red) return;
    while (n.left != null) n = n.left;
    if (n.right == null) n.red = true;
  }
}
