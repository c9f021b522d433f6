// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A plain search tree from numbers to numbers. A removal copies the predecessor. */
public class IntMap {
  static final class Node {
    int key;
    int value;
    Node left;
    Node right;
  }

  private Node root;
  private int size;

  boolean valid() {
    return within(root, Long.MIN_VALUE, Long.MAX_VALUE) && nodes(root) == size;
  }

  private boolean within(Node n, long low, long high) {
    return n == null || low < n.key && n.key < high && within(n.left, low, n.key) && within(n.right, n.key, high);
  }

  private int nodes(Node n) {
    return n == null ? 0 : nodes(n.left) + 1 + nodes(n.right);
  }

  // Mutated from here on.
  public void put(int key, int value) {
    root = stored(root, key, value);
  }

  private Node stored(Node n, int key, int value) {
    if (n == null) {
      Node leaf = new Node();
      leaf.key = key;
      leaf.value = value;
      size += 1;
      return leaf;
    }
    if (key == n.key) {
      n.value = value;
    } else if (key < n.key) {
      n.left = stored(n.left, key, value);
    } else {
      n.right = stored(n.right, key, value);
    }
    return n;
  }

  public boolean remove(int key) {
    int old = size;
    root = cut(root, key);
    return size != old;
  }

  private Node cut(Node n, int key) {
    if (n == null) return null;
    if (key < n.key) {
      n.left = cut(n.left, key);
    } else if (key > n.key) {
      n.right = cut(n.right, key);
    } else if (n.left == null || n.right == null) {
      size -= 1;
      return n.left == null ? n.right : n.left;
    } else {
      Node heir = n.left;
      while (heir.right != null) {
        heir = heir.right;
      }
      n.key = heir.key;
      n.value = heir.value;
      n.left = cut(n.left, heir.key);
    }
    return n;
  }

  public int get(int key) {
    Node n = root;
    while (n != null) {
      if (n.key == key) return n.value;
      n = key < n.key ? n.left : n.right;
    }
    return -1;
  }

  public boolean containsKey(int key) {
    return has(root, key);
  }

  private boolean has(Node n, int key) {
    if (n == null) return false;
    if (key < n.key) return has(n.left, key);
    if (key > n.key) return has(n.right, key);
    return true;
  }

  public int min() {
    if (root == null) throw new NoSuchElementException();
    Node n = root;
    while (n.left != null) {
      n = n.left;
    }
    return n.key;
  }

  public int size() {
    return size;
  }
}
