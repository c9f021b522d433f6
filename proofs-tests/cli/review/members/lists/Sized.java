// SPDX-License-Identifier: Apache-2.0
// A list with a counter, with faults that need several nodes.
public class Sized {
  private static final class Node { int value; Node next; }
  private Node head;
  private int size;
  public boolean valid() { return length(head) == size; }
  private static int length(Node n) { return n == null ? 0 : 1 + length(n.next); }
  public void append(int value) {
    Node fresh = new Node(); fresh.value = value;
    if (head == null) head = fresh;
    else { Node n = head; while (n.next != null) n = n.next; n.next = fresh; }
    size++;
  }
  public void removeFirst(int value) {
    Node before = null;
    for (Node n = head; n != null; before = n, n = n.next)
      if (n.value == value) { if (before == null) head = n.next; else before.next = n.next; size--; return; }
  }
  public void keepTen() {
    Node n = head;
    for (int i = 1; i < 10 && n != null; i++) n = n.next;
    if (n != null && n.next != null) { n.next = null; size--; }
  }
  public void recount() {
    byte count = 0;
    for (Node n = head; n != null; n = n.next) count++;
    size = count;
  }
  public void pushCapped(int value) {
    Node fresh = new Node(); fresh.value = value; fresh.next = head; head = fresh;
    size = Math.min(size + 1, 1000);
  }
  public int bytes() { if (size * 16 < 0) throw new AssertionError(); return size * 16; }
  public void purge(int value) {
    if (head == null) return;
    boolean found = false;
    for (Node n = head; n.next != null; )
      if (n.next.value == value) { n.next = n.next.next; found = true; } else n = n.next;
    if (found) size--;
  }
}
