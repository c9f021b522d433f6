// SPDX-License-Identifier: Apache-2.0
// A heap whose checker only descends. The children differ.
class DistinctChildren {
  static class Node {
    int key;
    Node left, right;
  }

  Node root;

  boolean valid() { return ordered(root, Integer.MIN_VALUE); }

  private boolean ordered(Node n, int least) {
    if (n == null) return true;
    Node l = n.left, r = n.right;
    if (l != null && l == r) return false;
    return n.key >= least && ordered(n.left, n.key) && ordered(n.right, n.key);
  }

  void swap() {
    if (root != null) { Node l = root.left; root.left = root.right; root.right = l; }
  }

  void raise() { if (root != null && root.key < 100) root.key++; }
}
