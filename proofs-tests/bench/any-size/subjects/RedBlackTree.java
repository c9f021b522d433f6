// SPDX-License-Identifier: Apache-2.0
/** A red-black tree with parents. One loop descends, and another repairs the colours towards the root. */
public class RedBlackTree {
  static final class Node {
    int key;
    boolean red = true;
    Node left;
    Node right;
    Node parent;

    Node(int key) {
      this.key = key;
    }
  }

  Node root;

  int nodes(Node n) {
    return n == null ? 0 : nodes(n.left) + nodes(n.right) + 1;
  }

  // Checker.
  boolean valid() {
    return !isRed(root) && hangs(root, null, Long.MIN_VALUE, Long.MAX_VALUE) && blackHeight(root) > 0;
  }

  private boolean isRed(Node n) {
    return n != null && n.red;
  }

  private boolean hangs(Node n, Node parent, long floor, long ceiling) {
    if (n == null) return true;
    if (n.parent != parent) return false;
    if (n.key <= floor || n.key >= ceiling) return false;
    return hangs(n.left, n, floor, n.key) && hangs(n.right, n, n.key, ceiling);
  }

  private int blackHeight(Node n) {
    if (n == null) return 1;
    if (n.red && (isRed(n.left) || isRed(n.right))) return 0;
    int a = blackHeight(n.left);
    int b = blackHeight(n.right);
    if (a == 0 || a != b) return 0;
    return n.red ? a : a + 1;
  }

  // Insertion.
  public void insert(int key) {
    Node above = null;
    Node at = root;
    while (at != null) {
      if (key == at.key) return;
      above = at;
      at = key < at.key ? at.left : at.right;
    }
    Node leaf = new Node(key);
    leaf.parent = above;
    if (above == null) {
      root = leaf;
    } else if (key < above.key) {
      above.left = leaf;
    } else {
      above.right = leaf;
    }
    repair(leaf);
  }

  private void repair(Node n) {
    while (isRed(n.parent)) {
      Node above = n.parent;
      Node top = above.parent;
      if (isRed(top.left) && isRed(top.right)) {
        top.left.red = false;
        top.right.red = false;
        top.red = true;
        n = top;
      } else {
        if ((n == above.left) != (above == top.left)) {
          lift(n);
          above = n;
        }
        lift(above);
        above.red = false;
        top.red = true;
        break;
      }
    }
    root.red = false;
  }

  private void lift(Node n) {
    Node above = n.parent;
    Node top = above.parent;
    Node inner = n == above.left ? n.right : n.left;
    if (n == above.left) {
      above.left = inner;
      n.right = above;
    } else {
      above.right = inner;
      n.left = above;
    }
    if (inner != null) inner.parent = above;
    above.parent = n;
    n.parent = top;
    if (top == null) {
      root = n;
    } else if (top.left == above) {
      top.left = n;
    } else {
      top.right = n;
    }
  }
}
