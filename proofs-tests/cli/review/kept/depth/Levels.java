// SPDX-License-Identifier: Apache-2.0
/** An AA tree with a recursive search. */
public class Levels {
  static class Node {
    int key, level;
    Node left, right;
  }

  Node root;

  public boolean has(int key) { return has(root, key); }

  private boolean has(Node n, int key) {
    if (n == null) return false;
    if (key == n.key) return true;
    return key < n.key ? has(n.left, key) : has(n.right, key);
  }

  private static int level(Node n) { return n == null ? 0 : n.level; }

  private boolean ok(Node n, long low, long high) {
    if (n == null) return true;
    if (n.key <= low || n.key >= high || n.level < 1) return false;
    if (level(n.left) != n.level - 1) return false;
    if (level(n.right) != n.level && level(n.right) != n.level - 1) return false;
    if (n.right != null && level(n.right.right) >= n.level) return false;
    return ok(n.left, low, n.key) && ok(n.right, n.key, high);
  }

  public boolean repOK() { return ok(root, Long.MIN_VALUE, Long.MAX_VALUE); }
}
