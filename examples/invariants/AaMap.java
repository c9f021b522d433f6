// SPDX-License-Identifier: Apache-2.0
// A balanced map with an ordinary checker. Try: heapsum check AaMap.java --keeps
public class AaMap {
  private static final class Node {
    int key, level = 1;
    Object value;
    Node left, right;
  }

  private Node root;

  boolean valid() {
    return valid(root, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private static boolean valid(Node n, long low, long high) {
    return n == null
        || low < n.key && n.key < high
            && level(n.left) == n.level - 1
            && (level(n.right) == n.level - 1 || level(n.right) == n.level && level(n.right.right) < n.level)
            && valid(n.left, low, n.key) && valid(n.right, n.key, high);
  }

  private static int level(Node n) {
    return n == null ? 0 : n.level;
  }

  public Object get(int key) {
    Node n = root;
    while (n != null && n.key != key) n = key < n.key ? n.left : n.right;
    return n == null ? null : n.value;
  }

  public void put(int key, Object value) {
    root = with(root, key, value);
  }

  private static Node with(Node n, int key, Object value) {
    if (n == null) {
      n = new Node();
      n.key = key;
    }
    if (key < n.key) n.left = with(n.left, key, value);
    else if (key > n.key) n.right = with(n.right, key, value);
    else n.value = value;
    return split(skew(n));
  }

  private static Node skew(Node n) {
    if (level(n.left) != n.level) return n;
    Node up = n.left;
    n.left = up.right;
    up.right = n;
    return up;
  }

  private static Node split(Node n) {
    if (n.right == null || level(n.right.right) < n.level) return n;
    Node up = n.right;
    n.right = up.left;
    up.left = n;
    up.level++;
    return up;
  }
}
