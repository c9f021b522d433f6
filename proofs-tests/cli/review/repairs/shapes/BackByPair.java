// SPDX-License-Identifier: Apache-2.0
// A sorted list that its checker walks in both directions. A helper tests two neighbours.
class BackByPair {
  static class Node {
    int key;
    Node next, prev;
  }

  Node head, tail;

  boolean valid() {
    int forwards = 0, backwards = 0;
    for (Node n = head; n != null; n = n.next) {
      if (n.next != null && !linked(n, n.next)) return false;
      if (n.next != null && n.next.key < n.key) return false;
      if (n.next == null && n != tail) return false;
      forwards++;
    }
    for (Node n = tail; n != null; n = n.prev) backwards++;
    return forwards == backwards;
  }

  private static boolean linked(Node a, Node b) { return b.prev == a; }

  // The head may overtake the second node.
  void raiseHead() {
    if (head != null && head.key < 100) head.key++;
  }
}
