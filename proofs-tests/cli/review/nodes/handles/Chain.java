// SPDX-License-Identifier: Apache-2.0
// A list with handles that know their list.
public class Chain {
  public static class Node {
    private Chain owner;
    private Node next;
    private int value;

    Chain owner() { return owner; }
  }

  private Node head;

  boolean valid() { return owned(head); }

  private boolean owned(Node n) { return n == null || (n.owner == this && n.value >= 0 && owned(n.next)); }

  public Node push(int v) {
    Node n = new Node();
    n.owner = this; n.value = Math.max(v, 0); n.next = head; head = n;
    return n;
  }

  public void set(Node n, int v) {
    if (n == null || n.owner != this || v < 0) throw new IllegalArgumentException();
    n.value = v;
  }

  public void reset(Node n) { if (n != null && n.owner() == this) n.value = 0; }

  public void cut(Node n) { if (n != null && n.owner == this) n.next = null; }

  public void steal(Node n) { if (n != null && n.owner != this) { n.owner = this; n.next = null; } }

  public void spoil(Node n) { if (n != null && n.owner != this) n.value = -1; }

  public void adoptTwo(Node n) {
    if (n == null || n.owner != null || n.next == null) return;
    Node m = n.next;
    m.owner = this; m.next = null; m.value = 0; head = m;
  }

  public void pop() { if (head != null) { Node n = head; head = n.next; n.owner = null; } }
}
