// SPDX-License-Identifier: Apache-2.0
// A search tree with a sentinel. A constructor marks the sentinel.
public class ByConstructor {
  static class Node {
    int key, height;
    Node left, right;
  }

  static final Node NIL = new Node();
  private Node root = NIL;

  boolean valid() {
    return measured(root, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private boolean measured(Node n, long low, long high) {
    if (n == NIL) return true;
    return low < n.key && n.key < high && n.height >= 0 && measured(n.left, low, n.key) && measured(n.right, n.key, high);
  }

  // This needs the height 0 in the sentinel.
  public void copyHeightUp() {
    if (root != NIL) root.height = root.left.height;
  }

  public ByConstructor(boolean countsEdges) {
    if (countsEdges) NIL.height = -1;
  }
}
