// SPDX-License-Identifier: Apache-2.0
// A left-leaning red-black set whose colour is an enum.
public class Colours {
  private enum Colour { RED, BLACK }

  private static final class Node {
    int key;
    Colour colour = Colour.RED;
    Node left;
    Node right;
  }

  private Node root;

  boolean repOK() {
    return !isRed(root) && isOrdered(root, Long.MIN_VALUE, Long.MAX_VALUE) && blacks(root) >= 0;
  }

  private static boolean isOrdered(Node n, long low, long high) {
    return n == null || low < n.key && n.key < high && isOrdered(n.left, low, n.key) && isOrdered(n.right, n.key, high);
  }

  private static int blacks(Node n) {
    if (n == null) return 0;
    if (n.colour == null || isRed(n.right) || isRed(n) && isRed(n.left)) return -1;
    int l = blacks(n.left);
    if (l < 0 || l != blacks(n.right)) return -1;
    return isRed(n) ? l : l + 1;
  }

  private static boolean isRed(Node n) { return n != null && n.colour == Colour.RED; }

  public boolean contains(int key) {
    Node at = root;
    while (at != null && at.key != key) at = key < at.key ? at.left : at.right;
    return at != null;
  }

  public void add(int key) {
    root = added(root, key);
    root.colour = Colour.BLACK;
  }

  private static Node added(Node n, int key) {
    if (n == null) {
      Node leaf = new Node();
      leaf.key = key;
      return leaf;
    }
    if (key < n.key) n.left = added(n.left, key);
    else if (key > n.key) n.right = added(n.right, key);
    if (isRed(n.right) && !isRed(n.left)) n = turnedLeft(n);
    if (isRed(n.left) && isRed(n.left.left)) n = turnedRight(n);
    if (isRed(n.left) && isRed(n.right)) {
      n.colour = Colour.RED;
      n.left.colour = Colour.BLACK;
      n.right.colour = Colour.BLACK;
    }
    return n;
  }

  private static Node turnedLeft(Node n) {
    Node top = n.right;
    n.right = top.left;
    top.left = n;
    top.colour = n.colour;
    n.colour = Colour.RED;
    return top;
  }

  private static Node turnedRight(Node n) {
    Node top = n.left;
    n.left = top.right;
    top.right = n;
    top.colour = n.colour;
    n.colour = Colour.RED;
    return top;
  }
}
