// SPDX-License-Identifier: Apache-2.0
// A search tree whose nodes extend a base class, below a base class with the root.
class Keyed { int key; }
abstract class Rooted {
  static final class Node extends Keyed { Node left; Node right; }
  Node root;
  static boolean isOrdered(Node n, long low, long high) {
    return n == null || (low < n.key && n.key < high && isOrdered(n.left, low, n.key) && isOrdered(n.right, n.key, high));
  }
}
public class Index extends Rooted {
  public boolean valid() { return isOrdered(root, Long.MIN_VALUE, Long.MAX_VALUE); }
  public void rotate() { if (root != null && root.left != null) { Node l = root.left; root.left = l.right; l.right = root; root = l; } }
  public void mirror() { if (root != null) { Node l = root.left; root.left = root.right; root.right = l; } }
}
