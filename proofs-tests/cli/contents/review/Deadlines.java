// SPDX-License-Identifier: Apache-2.0
/** A priority queue of numbers in a search tree. A number may repeat. */
public class Deadlines {
  static final class Node {
    int key;
    Node left, right;
  }

  private Node root;

  boolean repOK() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE); }

  private static boolean within(Node n, long from, long to) {
    return n == null || from <= n.key && n.key < to && within(n.left, from, n.key) && within(n.right, n.key, to);
  }

  private static Node added(Node n, int key) {
    if (n == null) {
      n = new Node();
      n.key = key;
    } else if (key < n.key) n.left = added(n.left, key);
    else n.right = added(n.right, key);
    return n;
  }

  private static Node withoutLeast(Node n) {
    if (n.left == null) return n.right;
    n.left = withoutLeast(n.left);
    return n;
  }

  public void enqueue(int key) { root = added(root, key); }

  public int peek() {
    if (root == null) return -1;
    Node n = root;
    while (n.left != null) n = n.left;
    return n.key;
  }

  public void deleteMin() {
    if (root != null) root = withoutLeast(root);
  }
}
