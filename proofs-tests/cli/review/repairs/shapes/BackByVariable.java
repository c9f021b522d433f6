// SPDX-License-Identifier: Apache-2.0
// A sorted list that its checker walks in both directions. A variable holds the back link.
class BackByVariable {
  static class Node {
    int key;
    Node next, prev;
  }

  Node head, tail;

  boolean valid() {
    int forwards = 0, backwards = 0;
    for (Node n = head; n != null; n = n.next) {
      Node back = n;
      if (n.next != null) back = n.next.prev;
      if (back != n) return false;
      if (n.next != null && n.next.key < n.key) return false;
      if (n.next == null && n != tail) return false;
      forwards++;
    }
    for (Node n = tail; n != null; n = n.prev) backwards++;
    return forwards == backwards;
  }

  // The head may overtake the second node.
  void raiseHead() {
    if (head != null && head.key < 100) head.key++;
  }
}
