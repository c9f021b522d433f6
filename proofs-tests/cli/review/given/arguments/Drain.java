// SPDX-License-Identifier: Apache-2.0
// A constructor and factories that mark the node from which they copy.
public class Drain {
  static class Node { int count; Node next; }
  Node head;
  public boolean valid() { for (Node n = head; n != null; n = n.next) if (n.count <= 0) return false; return true; }
  public Drain() {}
  public Drain(Node from) { if (from != null && from.count > 0) { head = new Node(); head.count = from.count; from.count = 0; } }
  public static Drain takeAll(Node from) { Drain d = new Drain(); if (from != null && from.count > 0) { d.head = new Node(); d.head.count = from.count; from.count = 0; } return d; }
  public static Drain copyOf(Node from) { Drain d = new Drain(); if (from != null && from.count > 0) { d.head = new Node(); d.head.count = from.count; } return d; }
  public static void empty(Node n) { if (n != null) n.count = 0; }
  public Drain split(Node from) { return takeAll(from); }
  public void one(Node n) { if (n != null) n.count = 1; }
}
