// SPDX-License-Identifier: Apache-2.0
// A heap that always has a root.
class NeverEmpty {
  static class Node {
    int key;
    Node left, right;
  }

  Node root;

  boolean valid() { return root != null && ordered(root, 0); }

  private boolean ordered(Node n, int least) {
    return n == null || (n.key >= least && ordered(n.left, n.key) && ordered(n.right, n.key));
  }

  void swap() { if (root != null) { Node l = root.left; root.left = root.right; root.right = l; } }
  void raise() { if (root != null && root.key < 100) root.key++; }
}
