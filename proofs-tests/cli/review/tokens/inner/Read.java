// SPDX-License-Identifier: Apache-2.0
// An inner node that can move to another object, and whose weight the checker reads.
public class Read {
  private final class Node {
    int weight;
    void cap(int n) { limit = n; }
    int room() { return limit - size; }
  }
  private Node head;
  private int size;
  private int limit;
  public boolean valid() { return 0 <= size && size <= limit && (head == null || head.weight >= 0); }
  public void fill(int n) { if (n >= 0) { size = n; limit = n; head = new Node(); } }
  public void steal(Read o) {
    if (o == null || o == this || o.head == null) return;
    head = o.head; o.head = null;
  }
  public void trim() { if (head != null) head.cap(size); }
  public void trimHere() { limit = size; }
  public int room() { return head == null ? 0 : head.room(); }
}
