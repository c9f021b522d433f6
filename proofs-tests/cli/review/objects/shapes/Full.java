// SPDX-License-Identifier: Apache-2.0
// A heap in which each node has two children or none.
class Full {
  static class Node {
    int key;
    Node left, right;
  }

  Node root;

  boolean valid() { return root != null && ordered(root, 0) && full(root); }

  private boolean ordered(Node n, int least) {
    return n == null || (n.key >= least && ordered(n.left, n.key) && ordered(n.right, n.key));
  }

  private boolean full(Node n) {
    return n == null || ((n.left == null) == (n.right == null) && full(n.left) && full(n.right));
  }

  void swap() { if (root != null) { Node l = root.left; root.left = root.right; root.right = l; } }
  void raise() { if (root != null && root.key < 100) root.key++; }
}
