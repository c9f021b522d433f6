public class SizedTree {
  private static final class Node {
    int key, size = 1;
    Node left, right;
  }

  private Node root;

  public int size() {
    return size(root);
  }

  public boolean contains(int key) {
    Node at = root;
    while (at != null && at.key != key) at = key < at.key ? at.left : at.right;
    return at != null;
  }

  public void add(int key) {
    root = add(root, key);
  }

  public void removeLeast() {
    if (root != null) root = removeLeast(root);
  }

  private static int size(Node n) {
    return n == null ? 0 : n.size;
  }

  private static Node add(Node n, int key) {
    if (n == null) {
      n = new Node();
      n.key = key;
    } else if (key < n.key) {
      n.left = add(n.left, key);
    } else if (key > n.key) {
      n.right = add(n.right, key);
    }
    n.size = 1 + size(n.left) + size(n.right);
    return n;
  }

  private static Node removeLeast(Node n) {
    if (n.left == null) return n.right;
    n.left = removeLeast(n.left);
    n.size--;
    return n;
  }

  boolean valid() {
    return valid(root, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private static boolean valid(Node n, long low, long high) {
    if (n == null) return true;
    return low < n.key && n.key < high && n.size == 1 + size(n.left) + size(n.right)
        && valid(n.left, low, n.key) && valid(n.right, n.key, high);
  }
}
