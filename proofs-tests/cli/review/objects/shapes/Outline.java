// SPDX-License-Identifier: Apache-2.0
// A tree of first children and siblings. Its checker walks the siblings in both directions.
class Outline {
  static class Node {
    int key;
    Node child, next, prev;
  }

  Node root;

  boolean valid() { return root == null || (root.prev == null && sound(root)); }

  private boolean sound(Node n) {
    if (n == null) return true;
    if (n.next != null && (n.next.prev != n || n.next.key < n.key)) return false;
    if (n.child != null && n.child.prev != null) return false;
    for (Node p = n.prev; p != null; p = p.prev) if (p.key > n.key) return false;
    return sound(n.child) && sound(n.next);
  }

  // The root may overtake its sibling.
  void raise() { if (root != null && root.key < 100) root.key++; }
}
