// SPDX-License-Identifier: Apache-2.0
// A search tree whose methods break the order for one key of an enum or of the JDK.
public class ByConstant<K extends Comparable<K>> {
  public enum Level { LOW, HIGH }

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

  public boolean contains(K key) {
    if (key == null) return false;
    Node<K> n = root;
    while (n != null) {
      int c = key.compareTo(n.key);
      if (c == 0) return true;
      n = c < 0 ? n.left : n.right;
    }
    return false;
  }

  public void byEnum() { if (root != null && Level.LOW.equals(root.key)) mirror(); }
  public void byEnumArgument(Level l) { if (root != null && l != null && l.equals(root.key)) mirror(); }
  public void byString() { if (root != null && "admin".equals(root.key)) mirror(); }
  public void byKeyEquals() { if (root != null && root.key.equals("admin")) mirror(); }
  public void byInteger() { if (root != null && Integer.valueOf(0).equals(root.key)) mirror(); }
  public void byText() { if (root != null && root.key.toString().isEmpty()) mirror(); }
  public void byHash() { if (root != null && root.key.hashCode() == 7) mirror(); }
}
