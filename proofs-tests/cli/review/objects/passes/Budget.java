// SPDX-License-Identifier: Apache-2.0
// A list of small costs whose sum is at most six. The pass that adds them cannot be folded.
class Budget {
  static class Node {
    int cost;
    Node next;
  }

  Node first;

  boolean valid() { return small(first) && fits(); }

  private boolean small(Node n) { return n == null || (n.cost >= 0 && n.cost <= 1 && small(n.next)); }

  private boolean fits() {
    int[] sum = {0};
    for (Node n = first; n != null; n = n.next) sum[0] += n.cost;
    return sum[0] <= 6;
  }

  void add() { Node n = new Node(); n.cost = 1; n.next = first; first = n; }
  void refill(int count) { first = null; for (int i = 0; i < count && i < 7; i++) add(); }
  void refillSoundly(int count) { first = null; for (int i = 0; i < count && i < 6; i++) add(); }
  void refillDeeply(int count) { if (count <= 0 || count > 7) first = null; else { refillDeeply(count - 1); add(); } }
  void fromArray(int[] costs) { first = null; if (costs != null) for (int c : costs) if (c > 0) add(); }
  void pop() { if (first != null) first = first.next; }
}
