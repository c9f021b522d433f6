// SPDX-License-Identifier: Apache-2.0
/** An immutable list shares its tail. */
public final class Cons {
  private static final class Node {
    final int key;
    final Node next;
    Node(int key, Node next) {
      this.key = key;
      this.next = next;
    }
  }

  private final Node head;

  public Cons() { head = null; }

  private Cons(Node head) { this.head = head; }

  public Cons with(int key) { return key < 0 ? this : new Cons(new Node(key, head)); }

  public boolean repOK() { return head == null || head.key >= 0; }
}
