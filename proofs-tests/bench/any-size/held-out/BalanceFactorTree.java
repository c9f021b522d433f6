// SPDX-License-Identifier: Apache-2.0
/** An AVL tree that stores balance factors and no heights. */
public class BalanceFactorTree {
  private static class Node {
    int data;
    /** The height of the right subtree minus that of the left one. */
    int balance;
    Node left;
    Node right;
  }

  private Node root;
  /** Whether the last recursive call has changed the height of its subtree. */
  private boolean heightChanged;

  public boolean valid() {
    return isBst(root, Integer.MIN_VALUE, Integer.MAX_VALUE) && factorsAreRight(root);
  }

  private static boolean isBst(Node node, long min, long max) {
    if (node == null) return true;
    if (node.data < min || node.data > max) return false;
    return isBst(node.left, min, node.data - 1L) && isBst(node.right, node.data + 1L, max);
  }

  private static boolean factorsAreRight(Node node) {
    if (node == null) return true;
    if (Math.abs(height(node.right) - height(node.left)) > 1) return false;
    if (node.balance != height(node.right) - height(node.left)) return false;
    return factorsAreRight(node.left) && factorsAreRight(node.right);
  }

  private static int height(Node node) {
    return node == null ? -1 : 1 + Math.max(height(node.left), height(node.right));
  }

  public void insert(int data) {
    heightChanged = false;
    root = insert(root, data);
  }

  public void delete(int data) {
    heightChanged = false;
    root = delete(root, data);
  }

  private Node insert(Node node, int data) {
    if (node == null) {
      node = new Node();
      node.data = data;
      heightChanged = true;
    } else if (data < node.data) {
      node.left = insert(node.left, data);
      if (heightChanged) node = grown(node, -1);
    } else if (data > node.data) {
      node.right = insert(node.right, data);
      if (heightChanged) node = grown(node, 1);
    }
    return node;
  }

  private Node delete(Node node, int data) {
    if (node == null) return null;
    if (data == node.data) {
      if (node.left == null || node.right == null) {
        heightChanged = true;
        return node.left != null ? node.left : node.right;
      }
      Node successor = node.right;
      while (successor.left != null) successor = successor.left;
      data = successor.data;
      node.data = data;
    }
    if (data < node.data) {
      node.left = delete(node.left, data);
      return heightChanged ? shrunk(node, 1) : node;
    }
    node.right = delete(node.right, data);
    return heightChanged ? shrunk(node, -1) : node;
  }

  private Node grown(Node node, int change) {
    node.balance += change;
    node = rebalance(node);
    heightChanged = node.balance != 0;
    return node;
  }

  private Node shrunk(Node node, int change) {
    node.balance += change;
    node = rebalance(node);
    heightChanged = node.balance == 0;
    return node;
  }

  private static Node rebalance(Node node) {
    if (node.balance == 2) {
      if (node.right.balance < 0) node.right = rotateRight(node.right);
      return rotateLeft(node);
    }
    if (node.balance == -2) {
      if (node.left.balance > 0) node.left = rotateLeft(node.left);
      return rotateRight(node);
    }
    return node;
  }

  private static Node rotateLeft(Node a) {
    Node b = a.right;
    a.right = b.left;
    b.left = a;
    a.balance -= 1 + Math.max(b.balance, 0);
    b.balance -= 1 - Math.min(a.balance, 0);
    return b;
  }

  private static Node rotateRight(Node a) {
    Node b = a.left;
    a.left = b.right;
    b.right = a;
    a.balance += 1 - Math.min(b.balance, 0);
    b.balance += 1 + Math.max(a.balance, 0);
    return b;
  }
}
