// SPDX-License-Identifier: Apache-2.0
// A sorted ring with a header.
class Ring {
  static class Node {
    int key;
    Node next;
  }

  Node header;

  boolean valid() {
    if (header == null) return true;
    for (Node n = header; n.next != header; n = n.next) if (n.next.key < n.key) return false;
    return true;
  }

  // The header may overtake the second node.
  void raise() {
    if (header != null && header.key < 100) header.key++;
  }
}
