// SPDX-License-Identifier: Apache-2.0
/** A set of numbers in a search tree that has the greater ones on the left. */
public class Ranks {
  static final class Node {
    int key;
    Node left, right;
  }

  private Node root;

  boolean repOK() { return within(root, Long.MAX_VALUE, Long.MIN_VALUE); }

  private static boolean within(Node n, long from, long to) {
    return n == null || from > n.key && n.key > to && within(n.left, from, n.key) && within(n.right, n.key, to);
  }

  private static Node added(Node n, int key) {
    if (n == null) {
      n = new Node();
      n.key = key;
    } else if (key > n.key) n.left = added(n.left, key);
    else if (key < n.key) n.right = added(n.right, key);
    return n;
  }

  public void add(int key) { root = added(root, key); }

  public int min() {
    if (root == null) throw new IllegalStateException();
    Node n = root;
    while (n.right != null) n = n.right;
    return n.key;
  }
}
