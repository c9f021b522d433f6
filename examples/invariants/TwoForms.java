// The shape and the colours of a red-black tree, as two invariants that admit the same trees (docs/invariants.md).
//   heapsum run examples/invariants/TwoForms.java --entry depthOf --assume-method inOnePass --invariant guard --k 3 --unwind 9
//   heapsum run examples/invariants/TwoForms.java --entry depthOf --assume-method inPasses --invariant search --mode lazier# --scope Node=5 --k 6 --unwind 12
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

class TwoForms {
  static class Node {
    int key;
    boolean red;
    Node left, right, parent;
  }

  Node root;

  boolean inOnePass() {
    return height(root, null, true) >= 0;
  }

  /** Returns the black height of a valid subtree, and -1 for any other. */
  private static int height(Node at, Node parent, boolean mustBeBlack) {
    if (at == null) return 0;
    if (at.parent != parent || (mustBeBlack && at.red)) return -1;
    int left = height(at.left, at, at.red);
    if (left < 0 || (at.right != null && at.right == at.left)) return -1;
    if (height(at.right, at, at.red) != left) return -1;
    return at.red ? left : left + 1;
  }

  boolean inPasses() {
    return root == null || (isTree() && !root.red && hasNoRedPair() && isBalanced());
  }

  private boolean isTree() {
    if (root.parent != null) return false;
    Set<Node> seen = new HashSet<>();
    Queue<Node> open = new ArrayDeque<>();
    seen.add(root);
    for (Node at = root; at != null; at = open.poll())
      if (!visit(at.left, at, seen, open) || !visit(at.right, at, seen, open)) return false;
    return true;
  }

  private static boolean visit(Node child, Node parent, Set<Node> seen, Queue<Node> open) {
    return child == null || (seen.add(child) && child.parent == parent && open.add(child));
  }

  private boolean hasNoRedPair() {
    Queue<Node> open = new ArrayDeque<>();
    for (Node at = root; at != null; at = open.poll()) {
      if (at.red && at.parent.red) return false;
      if (at.left != null) open.add(at.left);
      if (at.right != null) open.add(at.right);
    }
    return true;
  }

  private record Position(Node node, int blacksAbove) {}

  private boolean isBalanced() {
    int height = -1;
    Queue<Position> open = new ArrayDeque<>();
    for (Position at = new Position(root, 0); at != null; at = open.poll()) {
      if (at.node == null) {
        if (height >= 0 && height != at.blacksAbove) return false;
        height = at.blacksAbove;
      } else {
        int blacks = at.node.red ? at.blacksAbove : at.blacksAbove + 1;
        open.add(new Position(at.node.left, blacks));
        open.add(new Position(at.node.right, blacks));
      }
    }
    return true;
  }

  /** Counts the black nodes above the place of a key. */
  int depthOf(int key) {
    int blacks = 0;
    for (Node at = root; at != null && at.key != key; at = key < at.key ? at.left : at.right)
      if (!at.red) blacks++;
    return blacks;
  }
}
