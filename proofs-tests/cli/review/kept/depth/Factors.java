// SPDX-License-Identifier: Apache-2.0
/** An AVL tree that stores balance factors, with a recursive search. */
public class Factors {
  static class Node {
    int key, balance;
    Node left, right;
  }

  Node root;

  public boolean has(int key) { return has(root, key); }

  private boolean has(Node n, int key) {
    if (n == null) return false;
    if (key == n.key) return true;
    return key < n.key ? has(n.left, key) : has(n.right, key);
  }

  private int height(Node n) {
    return n == null ? 0 : 1 + Math.max(height(n.left), height(n.right));
  }

  private boolean ok(Node n, long low, long high) {
    if (n == null) return true;
    if (n.key <= low || n.key >= high || n.balance < -1 || n.balance > 1) return false;
    return ok(n.left, low, n.key) && ok(n.right, n.key, high)
        && n.balance == height(n.right) - height(n.left);
  }

  public boolean repOK() { return ok(root, Long.MIN_VALUE, Long.MAX_VALUE); }
}
