// SPDX-License-Identifier: Apache-2.0
// A search tree whose methods break the order for keys of one class.
public class ByClass<K extends Comparable<K>> {
  public static final class Version implements Comparable<Version> {
    public int number;

    public int compareTo(Version other) { return Integer.compare(number, other.number); }
  }

  static class Node<K> {
    K key;
    Node<K> left, right;
  }

  private Node<K> root;

  boolean valid() { return ordered(root, null, null); }

  private boolean ordered(Node<K> n, K low, K high) {
    if (n == null) return true;
    if (low != null && n.key.compareTo(low) <= 0) return false;
    if (high != null && n.key.compareTo(high) >= 0) return false;
    return ordered(n.left, low, n.key) && ordered(n.right, n.key, high);
  }

  private void mirror() { Node<K> l = root.left; root.left = root.right; root.right = l; }

  private static boolean isVersion(Object o) { return o instanceof Version; }

  public void byHelper() { if (root != null && isVersion(root.key)) mirror(); }
  public void byPattern() { if (root != null && root.key instanceof Version v && v.number > 0) mirror(); }
  public void byGetClass() { if (root != null && root.key != null && root.key.getClass() == Version.class && ((Version) root.key).number > 0) mirror(); }
  public void byIsInstance() { if (root != null && Version.class.isInstance(root.key) && ((Version) root.key).number > 0) mirror(); }
  public void byIdentity(Version v) { if (root != null && v != null && root.key == v) mirror(); }

  public void byCaughtCast() {
    if (root == null || root.key == null) return;
    try {
      if (((Version) root.key).number > 0) mirror();
    } catch (ClassCastException other) {
      return;
    }
  }

  public void byArgument(K key) { if (root != null && key instanceof Version) mirror(); }
}
