// SPDX-License-Identifier: Apache-2.0
// A sorted list of numbers whose methods call requireNonNull on arguments and on other values.
import java.util.Objects;

public class Tagged {
  static class Node {
    int key;
    Node next;
  }

  private Node first;

  boolean valid() { return sorted(first); }

  private boolean sorted(Node n) { return n == null || n.next == null || (n.key < n.next.key && sorted(n.next)); }

  private int steps() {
    int i = 0;
    for (Node n = first; n != null; n = n.next) if (i < 20) i++;
    return i;
  }

  public void push(int k, Object tag) {
    Objects.requireNonNull(tag);
    if (first == null || k < first.key) { Node n = new Node(); n.key = k; n.next = first; first = n; }
  }

  public int count(Object tag) { Objects.requireNonNull(tag, "tag"); return steps(); }

  public void deep(Object tag) { Objects.requireNonNull(steps() == 20 ? null : tag); }

  public void again(Object tag) { if (steps() == 20) tag = null; Objects.requireNonNull(tag); }

  public void deepNull(Object tag) {
    if (tag == null && steps() == 20) first.next.key = first.key;
    Objects.requireNonNull(tag);
  }

  public void twice(Object tag) { Objects.requireNonNull(tag); if (steps() == 20) Objects.requireNonNull(null); }
}
