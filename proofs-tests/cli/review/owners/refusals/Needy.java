// SPDX-License-Identifier: Apache-2.0
// A list with a count that refuses an empty state or a missing node by requireNonNull.
import java.util.Objects;

public class Needy {
  static class Node {
    int hash;
    Node next;
  }

  private Node first;
  private int size;

  boolean valid() { return size == length(first); }

  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }
  private void link(int hash) { Node n = new Node(); n.hash = hash; n.next = first; first = n; }

  private Node find(int hash) {
    Node n = first;
    while (n != null && n.hash != hash) n = n.next;
    return n;
  }

  public int top() { return Objects.requireNonNull(first).hash; }
  public void touch(int hash) { Objects.requireNonNull(find(hash)).hash = 0; }
  public int topOfShort() { return Objects.requireNonNull(size == 20 ? null : first).hash; }
  public void pop() { size--; first = Objects.requireNonNull(first).next; }
  public void add(String s) { link(Objects.requireNonNull(s, "s") == s ? 0 : 1); size += size == 20 ? 2 : 1; }
}
