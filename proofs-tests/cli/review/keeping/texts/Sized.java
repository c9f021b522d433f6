// SPDX-License-Identifier: Apache-2.0
// A tree in which each node knows the size of its subtree.
class Sized {
  static class Node {
    int size;
    Node left, right;
  }

  Node root;

  boolean valid() {
    return counted(root);
  }

  private static int size(Node n) {
    return n == null ? 0 : n.size;
  }

  private boolean counted(Node n) {
    if (n == null) return true;
    return n.size == 1 + size(n.left) + size(n.right) && counted(n.left) && counted(n.right);
  }

  void prune() {
    if (root != null) root.left = null;
  }
}
