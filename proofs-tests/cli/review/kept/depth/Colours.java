// SPDX-License-Identifier: Apache-2.0
/** A red-black tree whose checker hands the expected number of black nodes down. */
public class Colours {
  static class Node {
    int key;
    boolean red;
    Node left, right;
  }

  Node root;
  int blackHeight;

  public boolean has(int key) { return has(root, key); }

  private boolean has(Node n, int key) {
    if (n == null) return false;
    if (key == n.key) return true;
    return key < n.key ? has(n.left, key) : has(n.right, key);
  }

  private boolean ordered(Node n, long low, long high) {
    return n == null
        || (low < n.key && n.key < high && ordered(n.left, low, n.key)
            && ordered(n.right, n.key, high));
  }

  private boolean coloured(Node n, boolean belowRed) {
    return n == null
        || (!(belowRed && n.red) && coloured(n.left, n.red) && coloured(n.right, n.red));
  }

  private boolean even(Node n, int black) {
    if (n == null) return black == 0;
    if (!n.red) black--;
    return even(n.left, black) && even(n.right, black);
  }

  public boolean repOK() {
    return ordered(root, Long.MIN_VALUE, Long.MAX_VALUE) && coloured(root, true)
        && even(root, blackHeight);
  }
}
