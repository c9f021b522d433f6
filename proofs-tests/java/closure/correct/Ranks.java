public final class Ranks<T extends Comparable<T>> {
  private static final class Node<T> { T key; Node<T> left, right; int size; }

  private Node<T> root;

  private static int size(Node<?> node) { return node == null ? 0 : node.size; }

  public void add(T key) {
    if (key == null) throw new IllegalArgumentException();
    root = with(root, key);
  }

  private Node<T> with(Node<T> node, T key) {
    if (node == null) {
      node = new Node<>();
      node.key = key;
    }
    int order = key.compareTo(node.key);
    if (order < 0) node.left = with(node.left, key);
    if (order > 0) node.right = with(node.right, key);
    node.size = size(node.left) + size(node.right) + 1;
    return node;
  }

  public void dropLeast() {
    if (size(root) == 0) return;
    Node<T> parent = null, node = root;
    while (node.left != null) {
      node.size--;
      parent = node;
      node = node.left;
    }
    if (parent == null) root = node.right;
    else parent.left = node.right;
  }

  public T at(int rank) {
    if (rank < 0 || rank >= size(root)) throw new IllegalArgumentException("rank " + rank);
    Node<T> node = root;
    while (rank != size(node.left)) {
      if (rank < size(node.left)) {
        node = node.left;
      } else {
        rank = rank - size(node.left) - 1;
        node = node.right;
      }
    }
    return node.key;
  }
}
