// SPDX-License-Identifier: Apache-2.0
/** One list takes the first node of another. */
public class Stealing {
  private static class Node {
    int key;
    Node next;
  }

  private Node head;

  public void steal(Stealing other) {
    if (other == null || other == this || other.head == null) return;
    Node n = other.head;
    other.head = n.next;
    n.next = head;
    head = n;
  }

  public boolean repOK() { return ok(head); }

  private static boolean ok(Node n) { return n == null || (n.key >= 0 && ok(n.next)); }
}
