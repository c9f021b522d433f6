// SPDX-License-Identifier: Apache-2.0
/** An AVL tree whose checker recomputes the heights. Deletion relinks the successor. */
public class AvlTree {
  static final class Node {
    int key;
    int height = 1;
    Node left;
    Node right;

    Node(int key) {
      this.key = key;
    }
  }

  Node root;

  // Checker.
  boolean valid() {
    return sorted(root, null, null) && levels(root) >= 0;
  }

  private boolean sorted(Node n, Integer floor, Integer ceiling) {
    if (n == null) return true;
    if (floor != null && floor >= n.key) return false;
    if (ceiling != null && ceiling <= n.key) return false;
    return sorted(n.left, floor, n.key) && sorted(n.right, n.key, ceiling);
  }

  private int levels(Node n) {
    if (n == null) return 0;
    int a = levels(n.left);
    int b = levels(n.right);
    if (a < 0 || b < 0) return -1;
    if (a > b + 1 || b > a + 1) return -1;
    if (n.height != Math.max(a, b) + 1) return -1;
    return n.height;
  }

  // Shared.
  private int height(Node n) {
    return n == null ? 0 : n.height;
  }

  private void measure(Node n) {
    n.height = 1 + Math.max(height(n.left), height(n.right));
  }

  private Node rotateLeft(Node n) {
    Node pivot = n.right;
    n.right = pivot.left;
    pivot.left = n;
    measure(n);
    measure(pivot);
    return pivot;
  }

  private Node rotateRight(Node n) {
    Node pivot = n.left;
    n.left = pivot.right;
    pivot.right = n;
    measure(n);
    measure(pivot);
    return pivot;
  }

  private Node restore(Node n) {
    measure(n);
    if (height(n.left) > height(n.right) + 1) {
      if (height(n.left.right) > height(n.left.left)) n.left = rotateLeft(n.left);
      n = rotateRight(n);
    } else if (height(n.right) > height(n.left) + 1) {
      if (height(n.right.left) > height(n.right.right)) n.right = rotateRight(n.right);
      n = rotateLeft(n);
    }
    return n;
  }

  // Insertion.
  public void insert(int key) {
    root = add(root, key);
  }

  private Node add(Node n, int key) {
    if (n == null) return new Node(key);
    if (key == n.key) return n;
    if (key < n.key) {
      n.left = add(n.left, key);
    } else {
      n.right = add(n.right, key);
    }
    return restore(n);
  }

  // Deletion.
  public void delete(int key) {
    root = cut(root, key);
  }

  private Node cut(Node n, int key) {
    if (n == null) return null;
    if (key < n.key) {
      n.left = cut(n.left, key);
    } else if (key > n.key) {
      n.right = cut(n.right, key);
    } else {
      if (n.right == null) return n.left;
      Node next = first(n.right);
      next.right = cutFirst(n.right);
      next.left = n.left;
      n = next;
    }
    return restore(n);
  }

  private Node first(Node n) {
    return n.left == null ? n : first(n.left);
  }

  private Node cutFirst(Node n) {
    if (n.left == null) return n.right;
    n.left = cutFirst(n.left);
    return restore(n);
  }
}
