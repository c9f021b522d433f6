// SPDX-License-Identifier: Apache-2.0
// A heap whose checker compares parents but does not walk them.
public class Pile {
  static class Node {
    int key;
    Node left, right, parent;
  }

  private Node root;

  boolean valid() { return heap(root, null); }

  private boolean heap(Node n, Node up) {
    return n == null || (n.parent == up && (up == null || up.key <= n.key) && heap(n.left, n) && heap(n.right, n));
  }

  public void lower() { if (root != null && root.key > 0) root.key--; }
  public void raise() { if (root != null && root.key < 9) root.key++; }
}
