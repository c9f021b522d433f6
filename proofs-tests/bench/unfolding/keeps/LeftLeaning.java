// A left-leaning red-black tree of ints with sizes. `valid` calls four private passes.
//   heapsum check LeftLeaning.java --entry insert --assume-method valid --keeps --invariant unfold --k 20 --unwind 4
public class LeftLeaning {
  static final class Node {
    int key;
    int size;
    boolean red;
    Node left;
    Node right;
  }

  private Node root;

  boolean valid() {
    return isOrdered(root, null, null) && hasRightSizes(root) && hasRightColours(root, false) && blackHeight(root) >= 0;
  }

  private static boolean isOrdered(Node n, Integer low, Integer high) {
    if (n == null) return true;
    if (low != null && n.key <= low) return false;
    if (high != null && n.key >= high) return false;
    return isOrdered(n.left, low, n.key) && isOrdered(n.right, n.key, high);
  }

  private static boolean hasRightSizes(Node n) {
    if (n == null) return true;
    return n.size == sizeOf(n.left) + sizeOf(n.right) + 1 && hasRightSizes(n.left) && hasRightSizes(n.right);
  }

  private static boolean hasRightColours(Node n, boolean mayBeRed) {
    if (n == null) return true;
    if (n.red && !mayBeRed) return false;
    return hasRightColours(n.left, !n.red) && hasRightColours(n.right, false);
  }

  private static int blackHeight(Node n) {
    if (n == null) return 0;
    int below = blackHeight(n.left);
    if (below < 0 || below != blackHeight(n.right)) return -1;
    return n.red ? below : below + 1;
  }

  private static int sizeOf(Node n) {
    return n == null ? 0 : n.size;
  }

  // Rotations.
  private static boolean isRed(Node n) {
    return n != null && n.red;
  }

  private static void update(Node n) {
    n.size = sizeOf(n.left) + sizeOf(n.right) + 1;
  }

  private static Node rotateLeft(Node n) {
    Node up = n.right;
    n.right = up.left;
    up.left = n;
    return succeed(n, up);
  }

  private static Node rotateRight(Node n) {
    Node up = n.left;
    n.left = up.right;
    up.right = n;
    return succeed(n, up);
  }

  private static Node succeed(Node old, Node up) {
    up.red = old.red;
    old.red = true;
    up.size = old.size;
    update(old);
    return up;
  }

  private static void paintChildren(Node n, boolean red) {
    n.red = !red;
    n.left.red = red;
    n.right.red = red;
  }

  private static Node balance(Node n) {
    update(n);
    if (isRed(n.right) && !isRed(n.left)) n = rotateLeft(n);
    if (isRed(n.left) && isRed(n.left.left)) n = rotateRight(n);
    if (isRed(n.left) && isRed(n.right)) paintChildren(n, false);
    return n;
  }

  // Insertion.
  public void insert(int key) {
    root = with(root, key);
    root.red = false;
  }

  private static Node with(Node n, int key) {
    if (n == null) {
      Node leaf = new Node();
      leaf.key = key;
      leaf.size = 1;
      leaf.red = true;
      return leaf;
    }
    if (key == n.key) return n;
    if (key < n.key) n.left = with(n.left, key);
    else n.right = with(n.right, key);
    return balance(n);
  }

  // Deletion.
  public void deleteLeast() {
    if (root == null) return;
    if (!isRed(root.left)) root.red = true;
    root = withoutLeast(root);
    if (root != null) root.red = false;
  }

  // Either n or its left child is red.
  private static Node withoutLeast(Node n) {
    if (n.left == null) return null;
    if (!isRed(n.left) && !isRed(n.left.left)) {
      paintChildren(n, true);
      if (isRed(n.right.left)) {
        n.right = rotateRight(n.right);
        n = rotateLeft(n);
        paintChildren(n, false);
      }
    }
    n.left = withoutLeast(n.left);
    return balance(n);
  }
}
