// SPDX-License-Identifier: Apache-2.0
// A heap without parents.
class Heap {
  static class Node {
    int key;
    Node left, right;
  }

  Node root, spare;

  boolean valid() {
    return ordered(root, Integer.MIN_VALUE);
  }

  private boolean ordered(Node n, int least) {
    return n == null || (n.key >= least && ordered(n.left, n.key) && ordered(n.right, n.key));
  }

  void swap() {
    if (root == null) return;
    Node old = root.left;
    root.left = root.right;
    root.right = old;
  }

  void swapForgetfully() {
    if (root == null) return;
    root.left = root.right;
    root.right = root.left;
  }

  // The other heap may be this one.
  void hang(Heap other) {
    if (other != null && root != null && other.root != null && root.key <= other.root.key) root.left = other.root;
  }

  // The spare node may be in the tree.
  void reuseSpare() {
    if (spare == null || root == null) return;
    spare.key = Integer.MIN_VALUE;
  }

  Heap copy() {
    Heap copy = new Heap();
    if (root == null) return copy;
    copy.root = new Node();
    copy.root.key = root.key;
    copy.root.left = copy.root.right = root.left;
    return copy;
  }

  void liftGrandchild() {
    if (root != null && root.left != null) root.right = root.left.right;
  }
}
