// SPDX-License-Identifier: Apache-2.0
/** A set of numbers in a search tree. */
public class Marks {
  static final class Node {
    int key;
    Node left, right;
  }

  private Node root;

  boolean repOK() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE); }

  private static boolean within(Node n, long from, long to) {
    return n == null || from < n.key && n.key < to && within(n.left, from, n.key) && within(n.right, n.key, to);
  }

  private static Node leaf(int key) {
    Node n = new Node();
    n.key = key;
    return n;
  }

  private static Node added(Node n, int key) {
    if (n == null) return leaf(key);
    if (key < n.key) n.left = added(n.left, key);
    else if (key > n.key) n.right = added(n.right, key);
    return n;
  }

  public void add(int key) { root = added(root, key); }

  public boolean contains(int key) {
    for (Node n = root; n != null; n = key < n.key ? n.left : n.right) if (n.key == key) return true;
    return false;
  }
}
