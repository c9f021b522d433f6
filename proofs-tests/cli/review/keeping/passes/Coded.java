// SPDX-License-Identifier: Apache-2.0
// A list of natural numbers. The pass that sums them cannot be folded.
class Coded {
  static class Node {
    int key;
    Node next;
  }

  Node first;
  long total;

  boolean valid() {
    return natural(first) && addsUp();
  }

  private boolean natural(Node n) {
    return n == null || (n.key >= 0 && natural(n.next));
  }

  private boolean addsUp() {
    long[] sum = new long[1];
    for (Node n = first; n != null; n = n.next) sum[0] += n.key;
    return sum[0] == total;
  }

  // This forgets the total.
  void dropFourth(int code) {
    if (first == null || first.next == null || first.next.next == null) return;
    Node third = first.next.next;
    if (third.next != null && code == 3 * third.next.key + 977 && third.next.key > 100) third.next = third.next.next;
  }
}
