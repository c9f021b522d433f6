// SPDX-License-Identifier: Apache-2.0
// A stack with a cursor, whose checker wants a generic key.
public class Present<T> {
  private static final class Node<T> { T key; int uses; Node<T> next; }
  private Node<T> head;
  private Node<T> cursor;
  private T top;
  public boolean valid() {
    for (Node<T> n = head; n != null; n = n.next) if (n.uses < 0) return false;
    return head == null || head.key != null;
  }
  public void push(T k) {
    if (k == null) return; Node<T> n = new Node<>(); n.key = k; n.uses = 1; n.next = head;
    head = n; cursor = n; top = k;
  }
  public void advance() { if (cursor != null) cursor = cursor.next; }
  public void reset() { if (cursor != null) cursor.uses = 0; }
  public void resetTop() { if (head != null) head.uses = 0; }
}
