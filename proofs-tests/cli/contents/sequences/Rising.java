// SPDX-License-Identifier: Apache-2.0
/** A sorted list between two sentinels. */
public class Rising {
  private static final class Node {
    int value;
    Node next;
  }

  private final Node head = new Node(), tail = new Node();

  public Rising() { head.next = tail; }

  boolean valid() {
    if (head == null || tail == null || head == tail || tail.next != null) return false;
    for (Node n = head.next; n != tail; n = n.next)
      if (n == null || n == head || n.next == null || (n.next != tail && n.value > n.next.value)) return false;
    return true;
  }

  public void add(int value) {
    Node before = head;
    while (before.next != tail && before.next.value < value) before = before.next;
    Node node = new Node();
    node.value = value;
    node.next = before.next;
    before.next = node;
  }

  public boolean contains(int value) {
    for (Node n = head.next; n != tail; n = n.next) if (n.value == value) return true;
    return false;
  }

  public int removeMin() {
    if (isEmpty()) return Integer.MAX_VALUE;
    Node least = head.next;
    head.next = least.next;
    return least.value;
  }

  public boolean isEmpty() { return head.next == tail; }
}
