// SPDX-License-Identifier: Apache-2.0
/** A tree with stored ranks that differ by one or two along each link, as in a weak AVL tree. */
public class Ranks {
  static class Node {
    int key, rank;
    Node left, right;
  }

  Node root;

  public int min() { return root == null ? 0 : min(root).key; }

  private Node min(Node n) { return n.left == null ? n : min(n.left); }

  private static boolean near(Node n, Node child) {
    long d = (long) n.rank - (child == null ? -1 : child.rank);
    return d == 1 || d == 2;
  }

  private boolean ok(Node n, long low, long high) {
    return n == null
        || (low < n.key && n.key < high && near(n, n.left) && near(n, n.right)
            && ok(n.left, low, n.key) && ok(n.right, n.key, high));
  }

  public boolean repOK() { return ok(root, Long.MIN_VALUE, Long.MAX_VALUE); }
}
