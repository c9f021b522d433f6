// SPDX-License-Identifier: Apache-2.0
// A heap whose nodes have names.
class Named {
  static class Node {
    int key;
    String name;
    Node left, right;
  }

  Node root;

  boolean valid() { return ordered(root, 0) && named(root); }

  private boolean ordered(Node n, int least) {
    return n == null || (n.key >= least && ordered(n.left, n.key) && ordered(n.right, n.key));
  }

  private boolean named(Node n) { return n == null || (n.name != null && named(n.left) && named(n.right)); }

  void swap() { if (root != null) { Node l = root.left; root.left = root.right; root.right = l; } }
  void raise() { if (root != null && root.key < 100) root.key++; }
}
