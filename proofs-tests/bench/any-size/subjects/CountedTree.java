// SPDX-License-Identifier: Apache-2.0
/** An unbalanced search tree that counts its nodes in a field of its own. */
public class CountedTree {
  static final class Node {
    int key;
    Node left;
    Node right;

    Node(int key) {
      this.key = key;
    }
  }

  Node root;
  int count;

  // Checker.
  boolean valid() {
    return within(root, Long.MIN_VALUE, Long.MAX_VALUE) && count == nodes(root);
  }

  private boolean within(Node n, long floor, long ceiling) {
    if (n == null) return true;
    if (n.key <= floor) return false;
    if (n.key >= ceiling) return false;
    return within(n.left, floor, n.key) && within(n.right, n.key, ceiling);
  }

  private int nodes(Node n) {
    if (n == null) return 0;
    return nodes(n.left) + 1 + nodes(n.right);
  }

  // Insertion.
  public void insert(int key) {
    root = add(root, key);
  }

  private Node add(Node n, int key) {
    if (n == null) {
      count += 1;
      return new Node(key);
    }
    if (key < n.key) n.left = add(n.left, key);
    if (key > n.key) n.right = add(n.right, key);
    return n;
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
    } else if (n.left == null) {
      count -= 1;
      return n.right;
    } else {
      n.key = lastKey(n.left);
      n.left = cutLast(n.left);
    }
    return n;
  }

  private int lastKey(Node n) {
    while (n.right != null) {
      n = n.right;
    }
    return n.key;
  }

  private Node cutLast(Node n) {
    if (n.right == null) {
      count -= 1;
      return n.left;
    }
    n.right = cutLast(n.right);
    return n;
  }
}
