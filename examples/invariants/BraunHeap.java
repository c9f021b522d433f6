// SPDX-License-Identifier: Apache-2.0
// A heap in a Braun tree. Its order of keys does not exclude shared subtrees, so `check --keeps` needs `--assume-tree`.
public class BraunHeap {
  private static final class Node {
    int key;
    Node left, right;
  }

  private Node root;
  private int size;

  public void add(int key) {
    root = with(root, key);
    size++;
  }

  private Node with(Node top, int key) {
    if (top == null) {
      Node single = new Node();
      single.key = key;
      return single;
    }
    int larger = key;
    if (key < top.key) {
      larger = top.key;
      top.key = key;
    }
    Node rest = with(top.right, larger);
    top.right = top.left;
    top.left = rest;
    return top;
  }

  boolean valid() {
    return isOrdered(root, Integer.MIN_VALUE) && count(root) == size;
  }

  private boolean isOrdered(Node at, int least) {
    return at == null || least <= at.key && isOrdered(at.left, at.key) && isOrdered(at.right, at.key);
  }

  private int count(Node at) {
    return at == null ? 0 : count(at.left) + count(at.right) + 1;
  }
}
