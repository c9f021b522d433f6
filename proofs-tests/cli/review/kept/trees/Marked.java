// SPDX-License-Identifier: Apache-2.0
/** The search counts its steps in an object of the caller, and divides by zero on a long path. */
public class Marked {
  static class Node {
    int key;
    Node left, right;
  }

  public static class Stats { int steps; }

  private Node root;

  public int cost(int key, Stats stats) {
    if (stats == null) return 0;
    stats.steps = 0;
    for (Node n = root; n != null && n.key != key; n = key < n.key ? n.left : n.right)
      stats.steps++;
    return 1000 / (300 - stats.steps);
  }

  private boolean ok(Node n, long low, long high) {
    return n == null
        || (low < n.key && n.key < high && ok(n.left, low, n.key) && ok(n.right, n.key, high));
  }

  public boolean repOK() { return ok(root, Long.MIN_VALUE, Long.MAX_VALUE); }
}
