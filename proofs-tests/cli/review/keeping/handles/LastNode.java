// SPDX-License-Identifier: Apache-2.0
// Removing the last of several nodes fails.
public class LastNode {
  public static final class Node {
    private Node prev, next;
    private int value;

    private Node() {}

    public int value() {
      return value;
    }
  }

  private Node head, tail;

  public Node add(int value) {
    Node n = new Node();
    n.value = value;
    n.prev = tail;
    if (tail == null) head = n;
    else tail.next = n;
    return tail = n;
  }

  public void remove(Node n) {
    if (n.prev == null && n != head) return;
    if (n == head && n == tail) {
      head = tail = null;
      return;
    }
    if (n == head) head = n.next;
    else n.prev.next = n.next;
    n.next.prev = n.prev;
    n.prev = n.next = null;
  }
}
