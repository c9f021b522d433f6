// An AVL tree whose checkers test order and balance in one pass, and return the height or a marker.
class Markers {
  static class Node {
    int key, height = 1;
    Node left, right;
  }

  Node root;

  boolean valid() {
    return check(root, null, null) != -1;
  }

  static int check(Node n, Integer low, Integer high) {
    if (n == null) return 0;
    if (low != null && n.key <= low || high != null && n.key >= high) return -1;
    int l = check(n.left, low, n.key);
    if (l == -1) return -1;
    int r = check(n.right, n.key, high);
    if (r == -1 || Math.abs(l - r) > 1 || n.height != Math.max(l, r) + 1) return -1;
    return n.height;
  }

  boolean validByNodes() {
    return levels(root, null, null) != 0;
  }

  // The marker is 0, and the bounds are nodes.
  static int levels(Node n, Node low, Node high) {
    if (n == null) return 1;
    if (low != null && n.key <= low.key || high != null && n.key >= high.key) return 0;
    int l = levels(n.left, low, n), r = levels(n.right, n, high);
    if (l == 0 || r == 0 || Math.abs(l - r) > 1 || n.height != Math.max(l, r)) return 0;
    return n.height + 1;
  }

  boolean validCarelessly() {
    return careless(root, Long.MIN_VALUE, Long.MAX_VALUE) != -1;
  }

  // The marker of the right subtree passes for a height.
  static int careless(Node n, long low, long high) {
    if (n == null) return 0;
    if (n.key <= low || n.key >= high) return -1;
    int l = careless(n.left, low, n.key), r = careless(n.right, n.key, high);
    if (l == -1 || Math.abs(l - r) > 1 || n.height != Math.max(l, r) + 1) return -1;
    return n.height;
  }

  boolean validButForCode() {
    return coded(root, Long.MIN_VALUE, Long.MAX_VALUE) != -1;
  }

  // A wrong order below the root has another marker, which the invariant accepts.
  static int coded(Node n, long low, long high) {
    if (n == null) return 0;
    if (n.key <= low || n.key >= high) return -1;
    int l = coded(n.left, low, n.key), r = coded(n.right, n.key, high);
    if (l == -1 || r == -1) return -2;
    return Math.max(l, r) + 1;
  }

  void add(int key) {
    root = add(root, key);
  }

  // A right subtree is not balanced.
  void addLoosely(int key) {
    root = addLoosely(root, key);
  }

  // Each key goes to the left.
  void addToTheLeft(int key) {
    root = addToTheLeft(root, key);
  }

  int probe(int key) {
    return probe(root, key);
  }

  // It fails where a right child is not greater than its parent.
  static int probe(Node n, int key) {
    if (n == null) return 0;
    assert n.right == null || n.right.key > n.key;
    return probe(key < n.key ? n.left : n.right, key);
  }

  static Node leaf(int key) {
    Node n = new Node();
    n.key = key;
    return n;
  }

  static Node add(Node n, int key) {
    if (n == null) return leaf(key);
    if (key < n.key) n.left = add(n.left, key);
    else if (key > n.key) n.right = add(n.right, key);
    return balance(n);
  }

  static Node addLoosely(Node n, int key) {
    if (n == null) return leaf(key);
    if (key < n.key) n.left = addLoosely(n.left, key);
    else if (key > n.key) n.right = addLoosely(n.right, key);
    return key > n.key ? update(n) : balance(n);
  }

  static Node addToTheLeft(Node n, int key) {
    if (n == null) return leaf(key);
    n.left = addToTheLeft(n.left, key);
    return balance(n);
  }

  static Node balance(Node n) {
    int lean = height(n.left) - height(n.right);
    if (lean > 1) {
      if (height(n.left.left) < height(n.left.right)) n.left = rotateLeft(n.left);
      return rotateRight(n);
    }
    if (lean < -1) {
      if (height(n.right.right) < height(n.right.left)) n.right = rotateRight(n.right);
      return rotateLeft(n);
    }
    return update(n);
  }

  static int height(Node n) {
    return n == null ? 0 : n.height;
  }

  static Node update(Node n) {
    n.height = 1 + Math.max(height(n.left), height(n.right));
    return n;
  }

  static Node rotateRight(Node n) {
    Node top = n.left;
    n.left = top.right;
    top.right = update(n);
    return update(top);
  }

  static Node rotateLeft(Node n) {
    Node top = n.right;
    n.right = top.left;
    top.left = update(n);
    return update(top);
  }
}
