// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A skew heap of numbers, which may repeat. */
public class SkewHeap {
  static final class Node {
    int key;
    Node left;
    Node right;
  }

  private Node root;
  private int size;

  boolean valid() {
    return rises(root, Integer.MIN_VALUE) && nodes(root) == size;
  }

  private boolean rises(Node n, int low) {
    return n == null || low <= n.key && rises(n.left, n.key) && rises(n.right, n.key);
  }

  private int nodes(Node n) {
    return n == null ? 0 : nodes(n.left) + 1 + nodes(n.right);
  }

  // Mutated from here on.
  public void add(int key) {
    Node leaf = new Node();
    leaf.key = key;
    root = melded(root, leaf);
    size += 1;
  }

  private Node melded(Node a, Node b) {
    if (a == null) return b;
    if (b == null) return a;
    Node top = a.key <= b.key ? a : b;
    Node other = top == a ? b : a;
    Node rest = melded(top.right, other);
    top.right = top.left;
    top.left = rest;
    return top;
  }

  public int poll() {
    if (root == null) throw new NoSuchElementException();
    int key = root.key;
    root = melded(root.left, root.right);
    size -= 1;
    return key;
  }

  public int peek() {
    if (root == null) return -1;
    return root.key;
  }

  public boolean isEmpty() {
    return size == 0;
  }
}
