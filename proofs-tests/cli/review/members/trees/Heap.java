// SPDX-License-Identifier: Apache-2.0
// A heap with parents, with faults that need three levels or more.
public class Heap {
  private static final class Node { int key; Node left; Node right; Node parent; }
  private Node root;
  public boolean valid() { return ordered(root, null, Integer.MIN_VALUE); }
  private static boolean ordered(Node n, Node parent, int least) {
    if (n == null) return true;
    if (n.parent != parent || n.key < least || (n.left != null && n.left == n.right)) return false;
    return ordered(n.left, n, n.key) && ordered(n.right, n, n.key);
  }
  public void mirror() { mirror(root); }
  private static void mirror(Node n) {
    if (n == null) return;
    Node left = n.left; n.left = n.right; n.right = left;
    mirror(n.left); mirror(n.right);
  }
  public void prune(int most) { root = prune(root, most); }
  private static Node prune(Node n, int most) {
    if (n == null || n.key > most) return null;
    n.left = prune(n.left, most); n.right = prune(n.right, most);
    return n;
  }
  public void lowerLeftmost() {
    if (root == null) return;
    Node n = root;
    while (n.left != null) n = n.left;
    if (n.parent != null) n.key = n.parent.key;
  }
  public void lowerToRoot() {
    if (root == null) return;
    Node n = root;
    while (n.left != null) n = n.left;
    n.key = root.key;
  }
  public void spliceLeftmost() {
    if (root == null || root.left == null) return;
    Node n = root;
    while (n.left != null) n = n.left;
    n.parent.left = n.right;
    if (n.right != null) n.right.parent = root;
  }
  public void level() { if (root != null) level(root, root.key, 0); }
  private static void level(Node n, int key, int depth) {
    if (n == null) return;
    if (depth != 7) n.key = key;
    level(n.left, key, depth + 1); level(n.right, key, depth + 1);
  }
  public void raise(int least) { raise(root, least); }
  private static void raise(Node n, int least) {
    if (n == null || n.key >= least) return;
    n.key = least;
    raise(n.left, least);
    if (n.parent == null || n.parent.parent == null) raise(n.right, least);
  }
}
