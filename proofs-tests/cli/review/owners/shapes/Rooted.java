// SPDX-License-Identifier: Apache-2.0
// A heap whose checker climbs from each node to the root.
public class Rooted {
  static class Node {
    int key;
    Node left, right, parent;
  }

  private Node root;

  boolean valid() { return heap(root); }

  private Node top(Node n) { return n.parent == null ? n : top(n.parent); }
  private boolean below(Node c, Node n) { return c == null || (n.key <= c.key && heap(c)); }
  private boolean heap(Node n) { return n == null || (top(n) == root && below(n.left, n) && below(n.right, n)); }

  public void raise() { if (root != null && root.key < 9) root.key++; }
}
