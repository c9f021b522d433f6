// SPDX-License-Identifier: Apache-2.0
// A heap whose leaves all have one depth.
class Perfect {
  static class Node {
    int key;
    Node left, right;
  }

  Node root;

  boolean valid() { return ordered(root, 0) && height(root) >= 0; }

  private boolean ordered(Node n, int least) {
    return n == null || (n.key >= least && ordered(n.left, n.key) && ordered(n.right, n.key));
  }

  private int height(Node n) {
    if (n == null) return 0;
    int l = height(n.left);
    return l < 0 || l != height(n.right) ? -1 : l + 1;
  }

  void swap() { if (root != null) { Node l = root.left; root.left = root.right; root.right = l; } }
  void raise() { if (root != null && root.key < 100) root.key++; }
}
