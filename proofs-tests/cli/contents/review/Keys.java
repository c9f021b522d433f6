// SPDX-License-Identifier: Apache-2.0
/** A set of numbers in a search tree. */
public class Keys {
  static final class Node {
    int key;
    Node left, right;
  }

  private Node root;

  boolean repOK() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE); }

  private static boolean within(Node n, long from, long to) {
    return n == null || from < n.key && n.key < to && within(n.left, from, n.key) && within(n.right, n.key, to);
  }

  private static Node added(Node n, int key) {
    if (n == null) {
      n = new Node();
      n.key = key;
    } else if (key < n.key) n.left = added(n.left, key);
    else if (key > n.key) n.right = added(n.right, key);
    return n;
  }

  public void add(int key) { root = added(root, key); }

  public boolean contains(int key) {
    Node n = root;
    while (n != null && n.key != key) n = key < n.key ? n.left : n.right;
    return n != null;
  }
}
