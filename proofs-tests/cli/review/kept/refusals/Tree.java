// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** The minimum of a tree whose size is kept in its nodes. */
public class Tree {
  static class Node {
    int key, size;
    Node left, right;
  }

  Node root;

  private static int size(Node n) { return n == null ? 0 : n.size; }

  public boolean isEmpty() { return size(root) == 0; }

  public int min() {
    if (root == null) throw new NoSuchElementException();
    Node n = root;
    while (n.left != null) n = n.left;
    return n.key;
  }

  private boolean ok(Node n, long low, long high) {
    return n == null
        || (low < n.key && n.key < high && n.size == 1 + size(n.left) + size(n.right)
            && ok(n.left, low, n.key) && ok(n.right, n.key, high));
  }

  public boolean repOK() { return ok(root, Long.MIN_VALUE, Long.MAX_VALUE); }
}
