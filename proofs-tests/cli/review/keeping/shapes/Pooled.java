// SPDX-License-Identifier: Apache-2.0
// A list in use and a free list.
class Pooled {
  static class Node {
    int key;
    Node next;
  }

  Node used, free;

  boolean valid() {
    return natural(used) && natural(free);
  }

  private boolean natural(Node n) {
    return n == null || (n.key >= 0 && natural(n.next));
  }

  void release() {
    if (used == null) return;
    Node n = used;
    used = n.next;
    n.next = free;
    free = n;
  }

  // The nodes are in both lists afterwards.
  void releaseAll() {
    free = used;
  }
}
