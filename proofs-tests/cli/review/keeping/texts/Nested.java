// SPDX-License-Identifier: Apache-2.0
// The same sizes, with the tests for null in the sum.
class Nested {
  static class Node {
    int size;
    Node left, right;
  }

  Node root;

  boolean valid() {
    return counted(root);
  }

  private boolean counted(Node n) {
    if (n == null) return true;
    if (n.size != 1 + (n.left == null ? 0 : n.left.size) + (n.right == null ? 0 : n.right.size)) return false;
    return counted(n.left) && counted(n.right);
  }

  void prune() {
    if (root != null) root.left = null;
  }
}
