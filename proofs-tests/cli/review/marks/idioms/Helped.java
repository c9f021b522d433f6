// SPDX-License-Identifier: Apache-2.0
// A stack with a cursor, whose checker excludes a tombstone in a helper.
public class Helped {
  private static final class Node { Object key; int uses; Node next; }
  private static final Object GONE = new Object();
  private static boolean is(Object a, Object b) { return a == b; }
  private Node head;
  private Node cursor;
  private Object top;
  public boolean valid() {
    for (Node n = head; n != null; n = n.next) if (n.uses < 0) return false;
    return head == null || !is(head.key, GONE);
  }
  public void push(Object k) {
    if (k == GONE) return; Node n = new Node(); n.key = k; n.uses = 1; n.next = head;
    head = n; cursor = n; top = k;
  }
  public void advance() { if (cursor != null) cursor = cursor.next; }
  public void reset() { if (cursor != null) cursor.uses = 0; }
  public void resetTop() { if (head != null) head.uses = 0; }
}
