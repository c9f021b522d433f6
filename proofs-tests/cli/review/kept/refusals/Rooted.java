// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** The public constructor takes a first key, and a factory makes an empty tree. */
public class Rooted {
  static class Node {
    int key;
    Node left, right;
  }

  private Node root;

  public Rooted(int key) { this(key, true); }

  private Rooted(int key, boolean hasKey) {
    if (hasKey) {
      root = new Node();
      root.key = key;
    }
  }

  public static Rooted empty() { return new Rooted(0, false); }

  public int min() {
    if (root == null) throw new NoSuchElementException();
    Node n = root;
    while (n.left != null) n = n.left;
    return n.key;
  }

  private boolean ok(Node n, long low, long high) {
    return n == null
        || (low < n.key && n.key < high && ok(n.left, low, n.key) && ok(n.right, n.key, high));
  }

  public boolean repOK() { return ok(root, Long.MIN_VALUE, Long.MAX_VALUE); }
}
