/** A set of keys in an AVL tree. */
public class BalancedKeys {
  private static final class Node {
    final int key;
    Node left, right;
    int height = 1;

    Node(int key) {
      this.key = key;
    }
  }

  private Node root;

  public void add(int key) {
    root = with(root, key);
  }

  public boolean contains(int key) {
    Node node = root;
    while (node != null && node.key != key) node = key < node.key ? node.left : node.right;
    return node != null;
  }

  public int pollFirst() {
    if (root == null) throw new IllegalStateException();
    Node least = root;
    while (least.left != null) least = least.left;
    root = withoutFirst(root);
    return least.key;
  }

  private static Node with(Node node, int key) {
    if (node == null) return new Node(key);
    if (key < node.key) node.left = with(node.left, key);
    if (key > node.key) node.right = with(node.right, key);
    return balanced(node);
  }

  private static Node withoutFirst(Node node) {
    if (node.left == null) return node.right;
    node.left = withoutFirst(node.left);
    return balanced(node);
  }

  private static Node balanced(Node node) {
    if (tilt(node) > 1) {
      if (tilt(node.left) < 0) node.left = turnedLeft(node.left);
      return turnedRight(node);
    }
    if (tilt(node) < -1) {
      if (tilt(node.right) > 0) node.right = turnedRight(node.right);
      return turnedLeft(node);
    }
    return measured(node);
  }

  private static Node turnedRight(Node node) {
    Node top = node.left;
    node.left = top.right;
    top.right = measured(node);
    return measured(top);
  }

  private static Node turnedLeft(Node node) {
    Node top = node.right;
    node.right = top.left;
    top.left = measured(node);
    return measured(top);
  }

  private static Node measured(Node node) {
    node.height = 1 + Math.max(height(node.left), height(node.right));
    return node;
  }

  private static int tilt(Node node) {
    return height(node.left) - height(node.right);
  }

  private static int height(Node node) {
    return node == null ? 0 : node.height;
  }
}
