// SPDX-License-Identifier: Apache-2.0
/** A set of numbers in a search tree, each with a note. */
public class Notes {
  static final class Node {
    int key, note;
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

  private Node nodeOf(int key) {
    Node n = root;
    while (n != null && n.key != key) n = key < n.key ? n.left : n.right;
    return n;
  }

  public void add(int key) { root = added(root, key); }

  public boolean contains(int key) { return nodeOf(key) != null; }

  public void annotate(int key, int note) {
    Node n = nodeOf(key);
    if (n != null) n.note = note;
  }

  public int noteOf(int key) {
    Node n = nodeOf(key);
    return n == null ? -1 : n.note;
  }
}
