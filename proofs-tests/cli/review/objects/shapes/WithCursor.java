// SPDX-License-Identifier: Apache-2.0
// A sorted list that its checker walks in both directions, and a node that was removed last.
class WithCursor {
  static class Node {
    int key;
    Node next, prev;
  }

  Node head, tail, removed;

  boolean valid() {
    int forwards = 0, backwards = 0;
    Node last = null;
    for (Node n = head; n != null; n = n.next) {
      if (n.prev != last || (last != null && n.key < last.key)) return false;
      last = n;
      forwards++;
    }
    if (last != tail) return false;
    for (Node n = tail; n != null; n = n.prev) backwards++;
    if (removed != null && removed.next != null) return false;
    return forwards == backwards;
  }

  // The head may overtake the second node.
  void raiseHead() { if (head != null && head.key < 100) head.key++; }
}
