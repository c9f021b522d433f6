// SPDX-License-Identifier: Apache-2.0
// A stack with a cursor, whose checker reads a boxed key.
public class Boxed {
  private static final class Node { Integer key; int uses; Node next; }
  private Node head;
  private Node cursor;
  private Integer top;
  public boolean valid() {
    for (Node n = head; n != null; n = n.next) if (n.uses < 0) return false;
    return head == null || (head.key != null && head.key >= 0);
  }
  public void push(Integer k) {
    if (k == null || k < 0) return; Node n = new Node(); n.key = k; n.uses = 1; n.next = head;
    head = n; cursor = n; top = k;
  }
  public void advance() { if (cursor != null) cursor = cursor.next; }
  public void reset() { if (cursor != null) cursor.uses = 0; }
  public void resetTop() { if (head != null) head.uses = 0; }
}
