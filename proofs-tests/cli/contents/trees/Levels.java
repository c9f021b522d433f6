// SPDX-License-Identifier: Apache-2.0
// An AVL set whose checker tests order and balance in one pass.
public class Levels {
  private static final class Node {
    int key;
    int height = 1;
    Node left;
    Node right;
  }

  private Node root;

  boolean repOK() { return checked(root, Long.MIN_VALUE, Long.MAX_VALUE) >= 0; }

  private static int checked(Node n, long low, long high) {
    if (n == null) return 0;
    if (n.key <= low || n.key >= high) return -1;
    int l = checked(n.left, low, n.key);
    int r = checked(n.right, n.key, high);
    if (l < 0 || r < 0 || l - r > 1 || r - l > 1) return -1;
    return n.height == 1 + Math.max(l, r) ? n.height : -1;
  }

  public boolean contains(int key) {
    Node at = root;
    while (at != null && at.key != key) at = key < at.key ? at.left : at.right;
    return at != null;
  }

  public void add(int key) { root = added(root, key); }

  private static Node added(Node n, int key) {
    if (n == null) {
      Node leaf = new Node();
      leaf.key = key;
      return leaf;
    }
    if (key < n.key) n.left = added(n.left, key);
    else if (key > n.key) n.right = added(n.right, key);
    int lean = height(n.left) - height(n.right);
    if (lean > 1) {
      if (height(n.left.left) < height(n.left.right)) n.left = turnedLeft(n.left);
      return turnedRight(n);
    }
    if (lean < -1) {
      if (height(n.right.right) < height(n.right.left)) n.right = turnedRight(n.right);
      return turnedLeft(n);
    }
    return measured(n);
  }

  private static int height(Node n) { return n == null ? 0 : n.height; }

  private static Node measured(Node n) {
    n.height = 1 + Math.max(height(n.left), height(n.right));
    return n;
  }

  private static Node turnedLeft(Node n) {
    Node top = n.right;
    n.right = top.left;
    top.left = measured(n);
    return measured(top);
  }

  private static Node turnedRight(Node n) {
    Node top = n.left;
    n.left = top.right;
    top.right = measured(n);
    return measured(top);
  }
}
