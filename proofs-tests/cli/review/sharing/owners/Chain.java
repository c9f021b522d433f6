// SPDX-License-Identifier: Apache-2.0
// A doubly linked list with handles, whose checker does not test the back link of the head.
public class Chain {
  public static class Node { Chain owner; Node next; Node prev; int value; }
  private Node head;
  boolean valid() {
    for (Node n = head; n != null; n = n.next) {
      if (n.owner != this || n.value < 0 || (n.next != null && (n.next.prev != n || n.next == head))) return false;
    }
    return true;
  }
  public Node add(int v) { Node n = new Node(); n.value = Math.max(v, 0); link(n); return n; }
  private void link(Node n) { n.owner = this; n.prev = null; n.next = head; if (head != null) head.prev = n; head = n; }
  public void addFree(Node n) { if (n != null && n.owner == null && n.value >= 0) link(n); }
  public void addThenFix(Node n) {
    if (n == null || n.owner != null || n.value < 0) return;
    n.owner = this; n.prev = null; n.next = head; head = n;
    if (n.next != null) n.next.prev = n;
  }
  public void pop() { if (head != null) { head.owner = null; head = head.next; } }
  public void undoPop() {
    if (head == null || head.prev == null || head.prev.owner == this || head.prev.value < 0) return;
    Node n = head.prev; n.owner = this; n.next = head; head = n;
  }
  public void set(Node n, int v) { if (n != null && n.owner == this && v >= 0) n.value = v; }
  public void setOrThrow(Node n) {
    if (n == null || n.owner != this) throw new IllegalArgumentException(); n.value = 1;
  }
  public void setFlag(Node n) { if (n == null) return; boolean mine = n.owner == this; if (mine) n.value = 1; }
  public void setYoda(Node n) { if (n != null && this == n.owner) n.value = 1; }
  public void setStranger(Node n) { if (n != null && n.owner != this) n.value = -1; }
  public void setNext(Node n) {
    if (n != null && n.owner == null && n.next != null && n.next.owner != this) n.next.value = -1;
  }
  public void setSecond(Node a, Node b) {
    if (a != null && b != null && a.owner == this && b.owner != this) b.owner = null;
  }
  public void zeroAll() { for (Node n = head; n != null; n = n.next) n.value = 0; }
  public void clear() { for (Node n = head; n != null; n = n.next) n.owner = null; head = null; }
}
