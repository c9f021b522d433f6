public final class Balanced {
  private static final class Node { int key, height; Node left, right; }

  private Node root;

  private static int height(Node node) { return node == null ? 0 : node.height; }

  private static Node measured(Node node) {
    node.height = Math.max(height(node.left), height(node.right)) + 1;
    return node;
  }

  private static Node turnLeft(Node node) {
    Node top = node.right;
    node.right = top.left;
    top.left = measured(node);
    return measured(top);
  }

  private static Node turnRight(Node node) {
    Node top = node.left;
    node.left = top.right;
    top.right = measured(node);
    return measured(top);
  }

  public void add(int key) {
    root = with(root, key);
  }

  private static Node with(Node node, int key) {
    if (node == null) {
      node = new Node();
      node.key = key;
    }
    if (key < node.key) node.left = with(node.left, key);
    if (key > node.key) node.right = with(node.right, key);
    if (height(node.left) > height(node.right) + 1) {
      if (key > node.left.key) node.left = turnLeft(node.left);
      return turnRight(node);
    }
    if (height(node.right) > height(node.left) + 1) {
      if (key < node.right.key) node.right = turnRight(node.right);
      return turnLeft(node);
    }
    return measured(node);
  }

  public int spread() {
    return height(root) < 3 ? 0 : root.right.key - root.left.key;
  }
}
