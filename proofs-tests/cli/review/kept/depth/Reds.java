// SPDX-License-Identifier: Apache-2.0
/** The checker forgets that red nodes may not follow each other, so a tree may be a long chain. */
public class Reds {
  static class Node {
    int key;
    boolean red;
    Node left, right;
  }

  Node root;

  public boolean has(int key) { return has(root, key); }

  private boolean has(Node n, int key) {
    if (n == null) return false;
    if (key == n.key) return true;
    return key < n.key ? has(n.left, key) : has(n.right, key);
  }

  private int black(Node n, long low, long high) {
    if (n == null) return 0;
    if (n.key <= low || n.key >= high) return -1;
    int l = black(n.left, low, n.key), r = black(n.right, n.key, high);
    if (l < 0 || l != r) return -1;
    return n.red ? l : l + 1;
  }

  public boolean repOK() { return black(root, Long.MIN_VALUE, Long.MAX_VALUE) >= 0; }
}
