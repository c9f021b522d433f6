// SPDX-License-Identifier: Apache-2.0
// Each tree has a sentinel of its own.
public class OwnEnd {
  static class Node {
    int key;
    Node left, right;
  }

  private final Node nil = new Node();
  private Node root = nil;

  boolean valid() {
    return nil != null && ordered(root, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private boolean ordered(Node n, long low, long high) {
    return n == nil || (low < n.key && n.key < high && ordered(n.left, low, n.key) && ordered(n.right, n.key, high));
  }

  public void clear() {
    root = nil;
  }

  // The nodes end at the other tree's sentinel.
  public void takeFrom(OwnEnd other) {
    if (other != null) root = other.root;
  }

  public OwnEnd share() {
    OwnEnd copy = new OwnEnd();
    copy.root = root;
    return copy;
  }

  // The children of the new node are null.
  public void plant(int key) {
    if (root != nil) return;
    root = new Node();
    root.key = key;
  }
}
