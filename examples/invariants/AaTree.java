// SPDX-License-Identifier: Apache-2.0
// An AA tree, a balanced search tree. `check --assume-method valid --keeps` proves `add` for every size.
public class AaTree {
  private static class Node { int key, level = 1; Node left, right; }
  private Node root;

  boolean valid() { return valid(root, Long.MIN_VALUE, Long.MAX_VALUE); }
  private static int level(Node n) { return n == null ? 0 : n.level; }
  private static boolean valid(Node n, long low, long high) {
    return n == null || low < n.key && n.key < high && level(n.left) == n.level - 1
        && (level(n.right) == n.level - 1 || level(n.right) == n.level && level(n.right.right) < n.level)
        && valid(n.left, low, n.key) && valid(n.right, n.key, high);
  }

  public void add(int key) { root = with(root, key); }
  private static Node with(Node n, int key) {
    if (n == null) { n = new Node(); n.key = key; }
    if (key < n.key) n.left = with(n.left, key);
    if (key > n.key) n.right = with(n.right, key);
    if (level(n.left) == n.level) { Node l = n.left; n.left = l.right; l.right = n; n = l; }
    if (n.right == null || level(n.right.right) < n.level) return n;
    Node r = n.right; n.right = r.left; r.left = n; r.level++;
    return r;
  }
}
