// SPDX-License-Identifier: Apache-2.0
// A search tree whose methods break the order for one key of a class of the program.
public class Pinned<K extends Comparable<K>> {
  public static final class Version implements Comparable<Version> {
    public static final Version ZERO = new Version();
    public int number;

    public int compareTo(Version other) { return Integer.compare(number, other.number); }
    @Override public boolean equals(Object o) { return o instanceof Version && ((Version) o).number == number; }
    @Override public int hashCode() { return number; }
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

  public void byEquals(Version v) { if (root != null && v != null && v.equals(root.key)) mirror(); }
  public void byConstant() { if (root != null && Version.ZERO.equals(root.key)) mirror(); }
}
