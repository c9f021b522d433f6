// Loops in a search tree whose nodes know their parents, with a counter in the receiver.
// Each entry first calls `edge`, which cuts the bounded search, so that only a proof can give a pass.
public class Family {
  static final class Node {
    int key;
    Node left, right, parent;

    Node(int key, Node parent) {
      this.key = key;
      this.parent = parent;
    }
  }

  Node root;
  int size;

  boolean valid() {
    return ok(root, null, Long.MIN_VALUE, Long.MAX_VALUE) && size == count(root);
  }

  static boolean ok(Node n, Node parent, long low, long high) {
    if (n == null) return true;
    return n.parent == parent && low < n.key && n.key < high && ok(n.left, n, low, n.key) && ok(n.right, n, n.key, high);
  }

  static int count(Node n) {
    return n == null ? 0 : count(n.left) + 1 + count(n.right);
  }

  static void edge(Node n) {
    if (n != null) edge(n.left);
  }

  Node least() {
    Node n = root;
    while (n.left != null) n = n.left;
    return n;
  }

  // The child that moves up keeps its old parent.
  void faultyAdoption() {
    edge(root);
    if (root == null) return;
    Node n = least();
    if (n.parent == null) return;
    n.parent.left = n.right;
    size--;
  }

  void soundAdoption() {
    edge(root);
    if (root == null) return;
    Node n = root;
    while (n.left != null && n.left.left != null) n = n.left;
    if (n.left == null) return;
    n.left = n.left.right;
    if (n.left != null) n.left.parent = n;
    size--;
  }

  // The leaf is taken for a left child.
  void faultySide(int key) {
    edge(root);
    Node n = root;
    while (n != null && n.key != key) n = key < n.key ? n.left : n.right;
    if (n == null || n.parent == null || n.left != null || n.right != null) return;
    n.parent.left = null;
    size--;
  }

  void soundSide(int key) {
    edge(root);
    Node n = root;
    while (n != null && n.key != key) n = key < n.key ? n.left : n.right;
    if (n == null || n.parent == null || n.left != null || n.right != null) return;
    if (n.parent.left == n) n.parent.left = null;
    else n.parent.right = null;
    size--;
  }

  // The climb takes two steps at once, and may pass the root.
  void faultyClimb() {
    edge(root);
    if (root == null) return;
    for (Node n = least(); n != null; ) n = n.parent.parent;
  }

  void soundClimb() {
    edge(root);
    if (root == null) return;
    for (Node n = least(); n.parent != null; ) n = n.parent;
  }

  // The climb goes down again at one key.
  void faultyBounce() {
    edge(root);
    if (root == null) return;
    for (Node n = least(); n.parent != null; ) n = n.key == 9 && n.left != null ? n.left : n.parent;
  }

  void soundBounce() {
    edge(root);
    if (root == null) return;
    for (Node n = least(); n.parent != null; ) n = n.key == 9 && n.parent.parent != null ? n.parent.parent : n.parent;
  }

  // The climb stops early, and that node becomes the root.
  void faultyTop() {
    edge(root);
    if (root == null) return;
    Node n = least();
    while (n.parent != null && n.key != 9) n = n.parent;
    root = n;
  }

  void soundTop() {
    edge(root);
    if (root == null) return;
    Node n = least();
    while (n.parent != null) n = n.parent;
    root = n;
  }

  // The new key is compared with the node and its parent, but not with the nodes above.
  void faultyAncestor(int key, int added) {
    edge(root);
    Node n = root;
    while (n != null && n.key != key) n = key < n.key ? n.left : n.right;
    if (n == null || n.parent == null || n.right != null || added <= n.key) return;
    if (n.parent.left == n && added >= n.parent.key) return;
    n.right = new Node(added, n);
    size++;
  }

  void soundAncestor(int key, int added) {
    edge(root);
    Node n = root;
    while (n != null && n.key != key) n = key < n.key ? n.left : n.right;
    if (n == null || n.parent == null || n.right != null || added <= n.key) return;
    if (n.parent.left != n || added >= n.parent.key) return;
    n.right = new Node(added, n);
    size++;
  }

  // The insertion counts a key that is there already.
  void faultyDuplicate(int key) {
    edge(root);
    if (root != null) add(key);
    if (root != null) size++;
  }

  void soundDuplicate(int key) {
    edge(root);
    if (root != null && add(key)) size++;
  }

  boolean add(int key) {
    for (Node n = root; n.key != key; n = key < n.key ? n.left : n.right) {
      if (key < n.key && n.left == null) {
        n.left = new Node(key, n);
        return true;
      }
      if (key > n.key && n.right == null) {
        n.right = new Node(key, n);
        return true;
      }
    }
    return false;
  }

  // The second search may end at the node of the first, which then has a child.
  void faultyTwice(int key) {
    edge(root);
    if (root == null) return;
    Node first = least();
    if (key >= first.key) return;
    if (add(key)) size++;
    first.left = new Node(key, first);
    size++;
  }

  void soundTwice(int key, int second) {
    edge(root);
    if (root == null) return;
    if (add(key)) size++;
    if (root != null && add(second)) size++;
  }

  // The recursion does more work after its call on the parent.
  void faultyAfterCall() {
    edge(root);
    if (root != null) upFaulty(least());
  }

  void upFaulty(Node n) {
    if (n.parent == null) return;
    upFaulty(n.parent);
    size++;
  }

  void soundAfterCall() {
    edge(root);
    if (root != null) upSound(least());
  }

  void upSound(Node n) {
    if (n.parent == null) return;
    upSound(n.parent);
  }
}
