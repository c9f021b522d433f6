public class Keys {
  private static class Node { int key; Node left, right; }
  private Node root;

  boolean valid() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE); }
  private static boolean within(Node n, long low, long high) {
    return n == null || low < n.key && n.key < high && within(n.left, low, n.key) && within(n.right, n.key, high);
  }

  public int min() {
    if (root == null) throw new java.util.NoSuchElementException();
    Node n = root;
    while (n.left != null) n = n.left;
    return n.key;
  }
}
