// A search tree with long keys, which the checker orders by Long.compare, and a second tree in the same object.
// Each entry first calls `edge`, which cuts the bounded search, so that only a proof can give a pass.
public class Stamps {
  static final class Node {
    long key;
    int load;
    Node left, right;

    Node(long key) {
      this.key = key;
    }
  }

  Node root, other;

  boolean valid() {
    return ok(root, null, null);
  }

  boolean both() {
    return ok(root, null, null) && ok(other, null, null);
  }

  static boolean ok(Node n, Node low, Node high) {
    if (n == null) return true;
    if (low != null && Long.compare(n.key, low.key) <= 0) return false;
    if (high != null && Long.compare(n.key, high.key) >= 0) return false;
    return n.load >= 0 && ok(n.left, low, n) && ok(n.right, n, high);
  }

  static void edge(Node n) {
    if (n != null) edge(n.left);
  }

  // The difference of two keys overflows.
  void faultyDifference(long key) {
    edge(root);
    root = byDifference(root, key);
  }

  static Node byDifference(Node n, long key) {
    if (n == null) return new Node(key);
    if (key - n.key < 0) n.left = byDifference(n.left, key);
    else if (key - n.key > 0) n.right = byDifference(n.right, key);
    return n;
  }

  void soundDifference(long key) {
    edge(root);
    root = put(root, key);
  }

  static Node put(Node n, long key) {
    if (n == null) return new Node(key);
    int order = Long.compare(key, n.key);
    if (order < 0) n.left = put(n.left, key);
    else if (order > 0) n.right = put(n.right, key);
    return n;
  }

  // The keys are compared without their signs.
  void faultyUnsigned(long key) {
    edge(root);
    if (root != null && root.left == null && Long.compareUnsigned(key, root.key) < 0) root.left = new Node(key);
  }

  void soundUnsigned(long key) {
    edge(root);
    if (root != null && root.left == null && Long.compare(key, root.key) == -1) root.left = new Node(key);
  }

  // Only the low halves of the keys are compared.
  void faultyHalves(long key) {
    edge(root);
    if (root != null && root.right == null && Integer.compare((int) key, (int) root.key) > 0)
      root.right = new Node(key);
  }

  void soundHalves(int key) {
    edge(root);
    if (root != null && root.right == null && Long.compare(key, root.key) > 0) root.right = new Node(key);
  }

  // The greatest key may have no successor.
  void faultySuccessor() {
    edge(root);
    if (root == null) return;
    Node n = root;
    while (n.right != null) n = n.right;
    n.right = new Node(n.key + 1);
  }

  void soundSuccessor() {
    edge(root);
    if (root == null) return;
    Node n = root;
    while (n.right != null) n = n.right;
    if (n.key < Long.MAX_VALUE) n.right = new Node(n.key + 1);
  }

  // The second tree may share nodes with the first.
  void faultySecondTree(long key) {
    edge(root);
    other = put(other, key);
  }

  void soundSecondTree(long key) {
    edge(root);
    other = new Node(key);
  }

  // The second tree, which nothing has checked, becomes the first.
  void faultySwap() {
    edge(root);
    Node first = root;
    root = other;
    other = first;
  }

  void soundSwap() {
    edge(root);
    other = root;
    root = other;
  }

  // Each of two valid trees may be a part of the other.
  void faultyBoth(long key) {
    edge(root);
    root = put(root, key);
  }

  void soundBoth(long key) {
    edge(root);
    root = new Node(key);
  }

  // The argument may be the node whose load has just been set.
  void faultyArgument(Node n) {
    edge(root);
    if (root == null || n == null || n.load != 0) return;
    root.load = 5;
    root.load = -n.load;
  }

  void soundArgument(Node n) {
    edge(root);
    if (root == null || n == null || n.load != 0) return;
    root.load = 5;
    root.load = Math.max(0, -n.load);
  }

  // The argument has no children, but it may be the root itself.
  void faultyLeaf(Node n) {
    edge(root);
    if (root == null || n == null || n.left != null || n.right != null || root.left != null) return;
    if (n.load >= 0 && n.key <= root.key) root.left = n;
  }

  void soundLeaf(Node n) {
    edge(root);
    if (root == null || n == null || root.left != null) return;
    long key = n.key;
    if (key < root.key) root.left = new Node(key);
  }

  // The argument may be the root's child, which a new node is not.
  void faultyIdentity(Node n) {
    edge(root);
    if (root != null && n != null && n == root.left) root.load = -1;
  }

  void soundIdentity(Node n) {
    edge(root);
    if (root != null && root.left == root) root.load = -1;
  }
}
