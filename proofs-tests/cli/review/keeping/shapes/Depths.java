// SPDX-License-Identifier: Apache-2.0
// A heap with parents. Its checker walks down to each node, and from there up.
class Depths {
  static class Node {
    int key;
    Node left, right, parent;
  }

  Node root;

  boolean valid() {
    return root == null || (root.parent == null && ordered(root));
  }

  private boolean ordered(Node n) {
    if (n.left != null && (n.left.parent != n || !ordered(n.left))) return false;
    if (n.right != null && (n.right.parent != n || !ordered(n.right))) return false;
    for (Node above = n.parent; above != null; above = above.parent) if (above.key > n.key) return false;
    return true;
  }

  // The root may overtake a child.
  void raiseRoot() {
    if (root != null && root.key < 100) root.key++;
  }
}
