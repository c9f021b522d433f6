// SPDX-License-Identifier: Apache-2.0
// A list of natural numbers. The pass that sums them cannot be folded.
class Priced {
  static class Node {
    int key;
    Node next;
  }

  Node first;

  boolean valid() {
    return natural(first) && affordable();
  }

  private boolean natural(Node n) {
    return n == null || (n.key >= 0 && n.key < 100000 && natural(n.next));
  }

  private boolean affordable() {
    long[] sum = new long[1];
    for (Node n = first; n != null; n = n.next) sum[0] += n.key;
    return sum[0] <= 5000;
  }

  // Doubling the second key may exceed the sum.
  void doubleSecond() {
    if (first != null && first.next != null && first.next.key < 5000) first.next.key *= 2;
  }

  // So may doubling the fourth.
  void doubleFourth() {
    if (first == null || first.next == null || first.next.next == null) return;
    Node fourth = first.next.next.next;
    if (fourth != null && fourth.key < 5000) fourth.key *= 2;
  }
}
