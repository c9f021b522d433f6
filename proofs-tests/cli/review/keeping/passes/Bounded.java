// SPDX-License-Identifier: Apache-2.0
// A list of at most four natural numbers. The pass that counts them cannot be folded.
class Bounded {
  static class Node {
    int key;
    Node next;
  }

  Node first;

  boolean valid() {
    return natural(first) && fits();
  }

  private boolean natural(Node n) {
    return n == null || (n.key >= 0 && natural(n.next));
  }

  private boolean fits() {
    int[] count = new int[1];
    for (Node n = first; n != null; n = n.next) count[0]++;
    return count[0] <= 4;
  }

  // A fifth node is too many.
  void push() {
    Node n = new Node();
    n.next = first;
    first = n;
  }

  void pop() {
    if (first != null) first = first.next;
  }

  void negate() {
    if (first != null) first.key = -1;
  }
}
