// SPDX-License-Identifier: Apache-2.0
/** A map of numbers in a search tree. */
public class Costs {
  static final class Node {
    int key;
    int value;
    Node left, right;
  }

  private Node root;

  boolean repOK() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE); }

  private static boolean within(Node n, long from, long to) {
    return n == null || from < n.key && n.key < to && within(n.left, from, n.key) && within(n.right, n.key, to);
  }

  private static Node stored(Node n, int key, int value) {
    if (n == null) {
      n = new Node();
      n.key = key;
      n.value = value;
    } else if (key < n.key) n.left = stored(n.left, key, value);
    else if (key > n.key) n.right = stored(n.right, key, value);
    else n.value = value;
    return n;
  }

  public void put(int key, int value) { root = stored(root, key, value); }

  public int get(int key) {
    Node n = root;
    while (n != null && n.key != key) n = key < n.key ? n.left : n.right;
    return n == null ? -1 : n.value;
  }
}
