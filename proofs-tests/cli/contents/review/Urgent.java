// SPDX-License-Identifier: Apache-2.0
import java.util.*;

/** A queue of java.util in a heap, with the least number at the top. */
public class Urgent extends AbstractQueue<Integer> {
  static final class Node {
    int key;
    Node left, right;
  }

  private Node root;

  boolean repOK() { return rises(root); }

  private static boolean rises(Node n) {
    return n == null || (n.left == null || n.key <= n.left.key) && (n.right == null || n.key <= n.right.key)
        && rises(n.left) && rises(n.right);
  }

  private static Node melded(Node a, Node b) {
    if (a == null) return b;
    if (b == null) return a;
    Node upper = a.key <= b.key ? a : b, lower = a.key <= b.key ? b : a;
    Node rest = melded(upper.right, lower);
    upper.right = upper.left;
    upper.left = rest;
    return upper;
  }

  public void insert(int key) {
    Node n = new Node();
    n.key = key;
    root = melded(root, n);
  }

  public boolean offer(Integer key) {
    insert(key);
    return true;
  }

  public Integer poll() {
    if (root == null) return null;
    int least = root.key;
    root = melded(root.left, root.right);
    return least;
  }

  public Integer peek() { return root == null ? null : Integer.valueOf(root.key); }

  public int size() { throw new UnsupportedOperationException(); }

  public Iterator<Integer> iterator() { throw new UnsupportedOperationException(); }
}
