// A search tree of comparable keys, whose checkers hand nodes down as bounds.
class Fences<K extends Comparable<K>> {
  class Node {
    K key;
    Node left, right;

    Node(K key) {
      this.key = key;
    }
  }

  Node root, floor;

  boolean valid() {
    return ok(root, null, null);
  }

  // This bound need not be a node of the tree.
  boolean validAboveFloor() {
    return ok(root, floor, null);
  }

  boolean ok(Node n, Node low, Node high) {
    if (n == null) return true;
    if (low != null && n.key.compareTo(low.key) <= 0) return false;
    if (high != null && n.key.compareTo(high.key) >= 0) return false;
    return ok(n.left, low, n) && ok(n.right, n, high);
  }

  void add(K key) {
    if (key != null) root = add(root, key);
  }

  // An equal key goes to the right.
  void addAgain(K key) {
    if (key != null) root = addAgain(root, key);
  }

  void addByLoop(K key) {
    if (key == null || root == null) return;
    for (Node n = root; ; ) {
      int c = key.compareTo(n.key);
      if (c == 0) return;
      Node next = c < 0 ? n.left : n.right;
      if (next == null && c < 0) n.left = new Node(key);
      if (next == null && c > 0) n.right = new Node(key);
      if (next == null) return;
      n = next;
    }
  }

  // The loop goes right whatever the key is.
  void addByWrongLoop(K key) {
    if (key == null || root == null) return;
    Node n = root;
    while (n.right != null) n = n.right;
    if (n.left == null && key.compareTo(n.key) < 0) n.left = new Node(key);
  }

  void removeRoot() {
    if (root == null || root.right == null) return;
    root.key = least(root.right).key;
    root.right = withoutLeast(root.right);
  }

  // The key of the right child is taken for the next one.
  void removeRootForChild() {
    if (root == null || root.right == null) return;
    root.key = root.right.key;
    root.right = withoutLeast(root.right);
  }

  private Node add(Node n, K key) {
    if (n == null) return new Node(key);
    int c = key.compareTo(n.key);
    if (c < 0) n.left = add(n.left, key);
    if (c > 0) n.right = add(n.right, key);
    return n;
  }

  private Node addAgain(Node n, K key) {
    if (n == null) return new Node(key);
    if (key.compareTo(n.key) < 0) n.left = addAgain(n.left, key);
    else n.right = addAgain(n.right, key);
    return n;
  }

  private Node least(Node n) {
    return n.left == null ? n : least(n.left);
  }

  private Node withoutLeast(Node n) {
    if (n.left == null) return n.right;
    n.left = withoutLeast(n.left);
    return n;
  }
}
