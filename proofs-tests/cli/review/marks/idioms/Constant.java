// SPDX-License-Identifier: Apache-2.0
// A stack with a cursor, whose checker compares an enum with a constant.
public class Constant {
  private static final class Node { Color key; int uses; Node next; }
  public enum Color { RED, BLACK }
  private Node head;
  private Node cursor;
  private Color top;
  public boolean valid() {
    for (Node n = head; n != null; n = n.next) if (n.uses < 0) return false;
    return head == null || head.key != Color.RED;
  }
  public void push(Color k) {
    if (k == Color.RED) return; Node n = new Node(); n.key = k; n.uses = 1; n.next = head;
    head = n; cursor = n; top = k;
  }
  public void advance() { if (cursor != null) cursor = cursor.next; }
  public void reset() { if (cursor != null) cursor.uses = 0; }
  public void resetTop() { if (head != null) head.uses = 0; }
}
