// SPDX-License-Identifier: Apache-2.0
// A heap whose checker only descends. It tests the parents.
class WithParents {
  static class Node {
    int key;
    Node left, right, parent;
  }

  Node root;

  boolean valid() { return ordered(root, Integer.MIN_VALUE); }

  private boolean ordered(Node n, int least) {
    if (n == null) return true;
    if (n.left != null && n.left.parent != n) return false;
    if (n.right != null && n.right.parent != n) return false;
    return n.key >= least && ordered(n.left, n.key) && ordered(n.right, n.key);
  }

  void swap() {
    if (root != null) { Node l = root.left; root.left = root.right; root.right = l; }
  }

  void raise() { if (root != null && root.key < 100) root.key++; }
}
