// SPDX-License-Identifier: Apache-2.0
// A search tree with values and a count.
public class Dictionary<V> {
  static class Node<V> {
    int key, hash;
    Node<V> left, right;
  }

  private Node<V> root;
  private int size;

  boolean valid() { return ordered(root, Long.MIN_VALUE, Long.MAX_VALUE) && size == count(root); }

  private boolean ordered(Node<V> n, long low, long high) {
    return n == null || (low < n.key && n.key < high && ordered(n.left, low, n.key) && ordered(n.right, n.key, high));
  }

  private int count(Node<V> n) { return n == null ? 0 : 1 + count(n.left) + count(n.right); }

  public void put(int key, V value) { int hash = value.hashCode(); root = put(root, key, hash); }

  private Node<V> put(Node<V> n, int key, int hash) {
    if (n == null) { n = new Node<>(); n.key = key; n.hash = hash; size++; }
    else if (key < n.key) n.left = put(n.left, key, hash);
    else if (key > n.key) n.right = put(n.right, key, hash);
    return n;
  }

  public void putChecked(int key, V value) {
    if (key < 0) throw new IllegalArgumentException();
    int hash = value.hashCode();
    root = put(root, key, hash);
  }

  public boolean hasValue(int key, V value) {
    if (key < 0) throw new IllegalArgumentException();
    Node<V> n = root;
    while (n != null && n.key != key) n = key < n.key ? n.left : n.right;
    return value.hashCode() == (n == null ? 0 : n.hash);
  }

  // In a large tree, a null value leaves the count too low.
  public int weigh(V value) {
    boolean isLarge = size > 1000;
    if (isLarge) size--;
    int hash = value.hashCode();
    if (isLarge) size++;
    return hash;
  }
}
