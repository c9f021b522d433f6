// SPDX-License-Identifier: Apache-2.0
// A doubly linked list without a tail.
public class Linked {
  private static final class Node { int value; Node next; Node prev; }
  private Node head;
  public boolean valid() { return linked(head, null); }
  private static boolean linked(Node n, Node prev) { return n == null || (n.prev == prev && linked(n.next, n)); }
  private Node find(int value) { Node n = head; while (n != null && n.value != value) n = n.next; return n; }
  public void remove(int value) {
    Node n = find(value);
    if (n == null) return;
    if (n.prev == null) head = n.next; else n.prev.next = n.next;
    if (n.next != null) n.next.prev = n.prev;
  }
  public void swapWithNext(int value) {
    Node a = find(value);
    if (a == null || a.prev == null || a.next == null) return;
    Node b = a.next;
    a.prev.next = b; b.prev = a.prev; a.next = b.next; b.next = a; a.prev = b;
  }
  public void promote(int value) {
    Node n = find(value);
    if (n == null || n == head) return;
    n.prev.next = n.next;
    if (n.next != null) n.next.prev = head;
    n.next = head; head.prev = n; n.prev = null; head = n;
  }
}
