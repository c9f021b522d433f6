// SPDX-License-Identifier: Apache-2.0
// A search tree with a fallback tree that the invariant only compares.
public class Tree {
  static final class Node { Node left; Node right; int key; }
  Node root;
  Tree fallback;
  private static boolean isOrdered(Node n, long low, long high) {
    return n == null || (low < n.key && n.key < high && isOrdered(n.left, low, n.key) && isOrdered(n.right, n.key, high));
  }
  public boolean valid() { return fallback != this && isOrdered(root, Long.MIN_VALUE, Long.MAX_VALUE); }
  public void use(Tree t) { if (t != this) fallback = t; }
  public void dropLeft() { if (root != null) root.left = null; }
  public void setRoot(int key) { if (root != null) root.key = key; }
}
