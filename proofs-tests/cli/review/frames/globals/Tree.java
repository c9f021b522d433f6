// SPDX-License-Identifier: Apache-2.0
// A tree with a static leaf, whose parent is scratch space.
public class Tree {
  static class Node { int height; Node left, right, parent; }
  static final Node NIL = new Node();
  Node root = NIL;
  private static boolean ok(Node n) { return n == NIL || (n != null && n.left != null && n.right != null && n.height > n.left.height && n.height > n.right.height && ok(n.left) && ok(n.right)); }
  public boolean valid() { return ok(root); }
  public void plant() { if (root == NIL) { Node n = new Node(); n.left = NIL; n.right = NIL; n.height = 1; NIL.parent = n; root = n; } }
  public void plantFlat() { Node n = new Node(); n.left = NIL; n.right = NIL; root = n; }
  public void raiseLeft() { if (root != NIL && root.left == NIL) root.left.height = root.height; }
  public void lowerLeft() { if (root != NIL && root.left == NIL) NIL.height = 0; }
  public void growIfEmpty() { if (root == NIL) NIL.height++; }
}
