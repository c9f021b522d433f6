// SPDX-License-Identifier: Apache-2.0
// A list of at most eight natural numbers. The pass that counts them cannot be folded.
class Capped {
  static class Node {
    int key;
    Node next;
  }

  Node first;

  boolean valid() { return natural(first) && fits(); }

  private boolean natural(Node n) { return n == null || (n.key >= 0 && natural(n.next)); }

  private boolean fits() {
    int[] count = new int[1];
    for (Node n = first; n != null; n = n.next) count[0]++;
    return count[0] <= 8;
  }

  void push() { Node n = new Node(); n.next = first; first = n; }

  void pushMany(int count) { for (int i = 0; i < count && i < 10; i++) push(); }

  void pop() { if (first != null) first = first.next; }
}
