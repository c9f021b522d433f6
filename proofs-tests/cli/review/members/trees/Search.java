// SPDX-License-Identifier: Apache-2.0
// A search tree, with faults that need three levels or more.
public class Search {
  private static final class Node { int key; Node left; Node right; Node(int key) { this.key = key; } }
  private Node root;
  public boolean valid() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE); }
  private static boolean within(Node n, long low, long high) {
    return n == null || (low < n.key && n.key < high && within(n.left, low, n.key) && within(n.right, n.key, high));
  }
  public void add(int key) { root = add(root, key); }
  private static Node add(Node n, int key) {
    if (n == null) return new Node(key);
    if (key < n.key) n.left = add(n.left, key); else if (key > n.key) n.right = add(n.right, key);
    return n;
  }
  public void dropMin() { if (root != null) root = dropMin(root); }
  private static Node dropMin(Node n) { if (n.left == null) return n.right; n.left = dropMin(n.left); return n; }
  public void trim(int low) { root = trim(root, low); }
  private static Node trim(Node n, int low) {
    if (n == null) return null;
    if (n.key < low) return trim(n.right, low);
    n.left = trim(n.left, low);
    return n;
  }
  public void addShallow(int key) { root = addShallow(root, key, 0); }
  private static Node addShallow(Node n, int key, int depth) {
    if (n == null) return new Node(key);
    if (depth == 9) { Node top = new Node(key); top.left = n; return key > n.key ? top : n; }
    if (key < n.key) n.left = addShallow(n.left, key, depth + 1);
    else if (key > n.key) n.right = addShallow(n.right, key, depth + 1);
    return n;
  }
  public void dropRoot() {
    if (root == null || root.right == null || root.right.left == null) return;
    Node next = root.right.left;
    root.key = next.key; root.right.left = next.right;
  }
  public void replaceRoot() {
    if (root == null || root.right == null || root.right.left == null) return;
    Node next = root.right.left;
    root.key = next.key; root.right.left = next.left != null ? next.left : next.right;
  }
  public void bump(int key) {
    Node n = root;
    Node parent = null;
    while (n != null && n.key != key) { parent = n; n = key < n.key ? n.left : n.right; }
    if (n == null || n.right != null || key == Integer.MAX_VALUE) return;
    if (parent == null || parent.key != key + 1) n.key++;
  }
  public void lift() {
    if (root == null || root.left == null) return;
    Node top = root.left;
    root.left = top.right; top.right = root; root = top;
  }
  public int path(int key) {
    int bits = 1;
    for (Node n = root; n != null; n = key < n.key ? n.left : n.right) bits *= 2;
    return 1024 / bits;
  }
}
