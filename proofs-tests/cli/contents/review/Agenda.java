// SPDX-License-Identifier: Apache-2.0
import java.util.*;

/** A priority queue of java.util in a search tree. A number may repeat. */
public class Agenda extends AbstractQueue<Integer> {
  static final class Node {
    int key;
    Node left, right;
  }

  private Node root;

  boolean repOK() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE); }

  private static boolean within(Node n, long from, long to) {
    return n == null || from <= n.key && n.key < to && within(n.left, from, n.key) && within(n.right, n.key, to);
  }

  private static Node added(Node n, int key) {
    if (n == null) {
      n = new Node();
      n.key = key;
    } else if (key < n.key) n.left = added(n.left, key);
    else n.right = added(n.right, key);
    return n;
  }

  private static Node withoutLeast(Node n) {
    if (n.left == null) return n.right;
    n.left = withoutLeast(n.left);
    return n;
  }

  public boolean offer(Integer key) {
    if (key == null) throw new NullPointerException();
    root = added(root, key);
    return true;
  }

  public Integer peek() {
    if (root == null) return null;
    Node n = root;
    while (n.left != null) n = n.left;
    return n.key;
  }

  public Integer element() {
    if (root == null) throw new NoSuchElementException();
    return peek();
  }

  public Integer poll() {
    Integer least = peek();
    if (root != null) root = withoutLeast(root);
    return least;
  }

  public int size() { throw new UnsupportedOperationException(); }

  public Iterator<Integer> iterator() { throw new UnsupportedOperationException(); }
}
