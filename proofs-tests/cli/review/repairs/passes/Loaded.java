// SPDX-License-Identifier: Apache-2.0
// A list of natural numbers whose sum is at most eight. The pass that adds them cannot be folded.
class Loaded {
  static class Node {
    int key;
    Node next;
  }

  Node first;
  int rounds;

  boolean valid() { return natural(first) && fits(); }

  private boolean natural(Node n) { return n == null || (n.key >= 0 && natural(n.next)); }

  private boolean fits() {
    long[] sum = new long[1];
    for (Node n = first; n != null; n = n.next) sum[0] += n.key;
    return sum[0] <= 8;
  }

  // Nine rounds are too many.
  void refill(int count) {
    first = new Node();
    for (int i = 0; i < count && i < 10; i++) first.key++;
  }
}
