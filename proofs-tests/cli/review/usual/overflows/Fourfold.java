// SPDX-License-Identifier: Apache-2.0
/** A few calls make the list so long that its correct, recursive checker fills the stack. */
public class Fourfold {
  private static final class Node {
    Node next;
  }
  private Node first;
  private int size;
  public void grow() {
    for (int left = size == 0 ? 1 : 3 * size; left > 0; left--) {
      Node n = new Node();
      n.next = first;
      first = n;
      size++;
    }
  }
  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }
  boolean repOK() { return size == length(first); }
}
