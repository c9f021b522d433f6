// SPDX-License-Identifier: Apache-2.0
// A sound list with a count, an iterator of a static class, and copies.
public class Chain {
  static class Node {
    Node next;
  }

  public static class Cursor {
    private final Chain of;

    private Cursor(Chain of) { this.of = of; }

    public int size() { return of == null ? 0 : of.size; }
  }

  private Node first;
  private int size;

  boolean valid() { return size == length(first); }

  private int length(Node n) { return n == null ? 0 : 1 + length(n.next); }

  public void push() { Node n = new Node(); n.next = first; first = n; size++; }
  public Cursor cursor() { return new Cursor(this); }
  public Chain single() { Chain c = new Chain(); c.push(); return c; }
  public void pushIfAny(Cursor c) { if (c != null && c.size() > 0) push(); }
}
