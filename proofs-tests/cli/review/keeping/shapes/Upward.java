// SPDX-License-Identifier: Apache-2.0
// A heap with parents. One pass checks the order, and another that the last node leads up to the root.
class Upward {
  static class Node {
    int key;
    Node left, right, parent;
  }

  Node root;

  boolean valid() {
    return root == null || (root.parent == null && ordered(root) && top(leftmost(root)) == root);
  }

  private boolean ordered(Node n) {
    return (n.left == null || (n.left.parent == n && n.left.key >= n.key && ordered(n.left)))
        && (n.right == null || (n.right.parent == n && n.right.key >= n.key && ordered(n.right)));
  }

  private Node leftmost(Node n) {
    return n.left == null ? n : leftmost(n.left);
  }

  private Node top(Node n) {
    return n.parent == null ? n : top(n.parent);
  }

  // The root may overtake a child.
  void raiseRoot() {
    if (root != null && root.key < 100) root.key++;
  }
}
