// SPDX-License-Identifier: Apache-2.0
// An inner node that can move to another object, and that has an owner of type Object.
public class Loose {
  private final class Node {
    Object owner;
    void cap(int n) { limit = n; }
    int room() { return limit - size; }
  }
  private Node head;
  private int size;
  private int limit;
  public boolean valid() { return 0 <= size && size <= limit && (head == null || head.owner == this); }
  public void fill(int n) { if (n >= 0) { size = n; limit = n; head = new Node(); head.owner = this; } }
  public void steal(Loose o) {
    if (o == null || o == this || o.head == null) return;
    head = o.head; o.head = null; head.owner = this;
  }
  public void trim() { if (head != null) head.cap(size); }
  public void trimHere() { limit = size; }
  public int room() { return head == null ? 0 : head.room(); }
}
