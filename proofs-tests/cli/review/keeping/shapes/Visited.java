// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.Set;

// The checker's set compares nodes by their keys.
class Visited {
  static class Node {
    int key;
    Node left, right;

    @Override
    public boolean equals(Object o) {
      return o instanceof Node && ((Node) o).key == key;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  Node root;

  boolean valid() {
    return once(root, new HashSet<>());
  }

  private boolean once(Node n, Set<Node> seen) {
    return n == null || (seen.add(n) && once(n.left, seen) && once(n.right, seen));
  }

  void copyKeyDown() {
    if (root != null && root.left != null) root.left.key = root.key;
  }
}
