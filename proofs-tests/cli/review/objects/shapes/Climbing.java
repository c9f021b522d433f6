// SPDX-License-Identifier: Apache-2.0
// A heap whose checker compares each node with all its ancestors.
class Climbing {
  static class Node {
    int key;
    Node left, right, parent;
  }

  Node root;

  boolean valid() { return sound(root, null); }

  private boolean sound(Node n, Node parent) {
    if (n == null) return true;
    if (n.parent != parent) return false;
    for (Node p = n.parent; p != null; p = p.parent) if (p.key > n.key) return false;
    return sound(n.left, n) && sound(n.right, n);
  }

  void raise() { if (root != null && root.key < 100) root.key++; }
  void raiseLike(Climbing other) { if (other != null) raise(); }
}
