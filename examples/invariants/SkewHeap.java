// SPDX-License-Identifier: Apache-2.0
// A skew heap. Its order of keys does not exclude shared subtrees, so `check --keeps` needs `--assume-tree`.
public class SkewHeap<K extends Comparable<K>> {
  private static final class Node<K> {
    K key;
    Node<K> left, right;
  }

  private Node<K> root;
  private int size;

  public void add(K key) {
    if (key == null) throw new IllegalArgumentException("no key");
    Node<K> single = new Node<>();
    single.key = key;
    root = merged(root, single);
    size++;
  }

  private Node<K> merged(Node<K> a, Node<K> b) {
    if (a == null) return b;
    if (b == null) return a;
    if (b.key.compareTo(a.key) < 0) return below(b, a);
    return below(a, b);
  }

  private Node<K> below(Node<K> top, Node<K> other) {
    Node<K> rest = merged(top.right, other);
    top.right = top.left;
    top.left = rest;
    return top;
  }

  boolean valid() {
    return isOrdered(root, null) && count(root) == size;
  }

  private boolean isOrdered(Node<K> at, K least) {
    if (at == null) return true;
    if (least != null && at.key.compareTo(least) < 0) return false;
    return isOrdered(at.left, at.key) && isOrdered(at.right, at.key);
  }

  private int count(Node<K> at) {
    return at == null ? 0 : count(at.left) + count(at.right) + 1;
  }
}
