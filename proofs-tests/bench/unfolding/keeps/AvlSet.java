// An AVL tree of comparable keys. `valid` calls two private passes.
//   heapsum check AvlSet.java --entry insert --assume-method valid --keeps --invariant unfold --elements lawful --k 20 --unwind 4
public class AvlSet<K extends Comparable<K>> {
  static final class Node<K> {
    K key;
    int height;
    Node<K> left;
    Node<K> right;
  }

  private Node<K> root;

  boolean valid() {
    return isOrdered(root, null, null) && isBalanced(root);
  }

  private boolean isOrdered(Node<K> n, K low, K high) {
    if (n == null) return true;
    if (n.key == null) return false;
    if (low != null && n.key.compareTo(low) <= 0) return false;
    if (high != null && n.key.compareTo(high) >= 0) return false;
    return isOrdered(n.left, low, n.key) && isOrdered(n.right, n.key, high);
  }

  private boolean isBalanced(Node<K> n) {
    if (n == null) return true;
    int a = heightOf(n.left);
    int b = heightOf(n.right);
    if (a > b + 1 || b > a + 1 || n.height != Math.max(a, b) + 1) return false;
    return isBalanced(n.left) && isBalanced(n.right);
  }

  private int heightOf(Node<K> n) {
    return n == null ? 0 : n.height;
  }

  // Rotations.
  private int tilt(Node<K> n) {
    return heightOf(n.left) - heightOf(n.right);
  }

  private void update(Node<K> n) {
    n.height = Math.max(heightOf(n.left), heightOf(n.right)) + 1;
  }

  private Node<K> rotateLeft(Node<K> n) {
    Node<K> up = n.right;
    n.right = up.left;
    up.left = n;
    update(n);
    update(up);
    return up;
  }

  private Node<K> rotateRight(Node<K> n) {
    Node<K> up = n.left;
    n.left = up.right;
    up.right = n;
    update(n);
    update(up);
    return up;
  }

  private Node<K> balance(Node<K> n) {
    int tilt = tilt(n);
    if (tilt > 1) {
      if (tilt(n.left) < 0) n.left = rotateLeft(n.left);
      return rotateRight(n);
    }
    if (tilt < -1) {
      if (tilt(n.right) > 0) n.right = rotateRight(n.right);
      return rotateLeft(n);
    }
    update(n);
    return n;
  }

  // Insertion.
  public void insert(K key) {
    if (key != null) root = with(root, key);
  }

  private Node<K> with(Node<K> n, K key) {
    if (n == null) {
      Node<K> leaf = new Node<>();
      leaf.key = key;
      leaf.height = 1;
      return leaf;
    }
    int order = key.compareTo(n.key);
    if (order == 0) return n;
    if (order < 0) n.left = with(n.left, key);
    else n.right = with(n.right, key);
    return balance(n);
  }

  // Deletion.
  public void delete(K key) {
    if (key != null) root = without(root, key);
  }

  private Node<K> without(Node<K> n, K key) {
    if (n == null) return null;
    int order = key.compareTo(n.key);
    if (order < 0) n.left = without(n.left, key);
    else if (order > 0) n.right = without(n.right, key);
    else if (n.right == null) return n.left;
    else n.right = withoutLeast(n.right, n);
    return balance(n);
  }

  // The least key below n moves to the heir.
  private Node<K> withoutLeast(Node<K> n, Node<K> heir) {
    if (n.left == null) {
      heir.key = n.key;
      return n.right;
    }
    n.left = withoutLeast(n.left, heir);
    return balance(n);
  }
}
