// SPDX-License-Identifier: Apache-2.0
// A search tree whose private helpers take nodes.
public class Ordered {
  static class Node { int key; Node left, right; }
  static class Result { int key; boolean found; }
  Node root;
  public boolean valid() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE); }
  private static boolean within(Node n, long lo, long hi) { return n == null || (lo < n.key && n.key < hi && within(n.left, lo, n.key) && within(n.right, n.key, hi)); }
  private Node put(Node n, int k) { if (n == null) { n = new Node(); n.key = k; } else if (k < n.key) n.left = put(n.left, k); else if (k > n.key) n.right = put(n.right, k); return n; }
  public void add(int k) { root = put(root, k); }
  public void addKeyOf(Node n) { if (n != null) root = put(root, n.key); }
  public void rootInto(Result r) { if (r != null) { r.found = root != null; if (root != null) r.key = root.key; } }
  public void prune(Node n) { if (n != null) n.left = null; }
  public void pruneBelowRoot(Node n) { if (n != null && n != root) n.left = null; }
  public void rekey(Node n, int k) { if (n != null) n.key = k; }
}
