// SPDX-License-Identifier: Apache-2.0
// A node may be removed once. A helper unlinks it, behind a test for null.
public class UnlinkingByHelper {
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

  public int remove(Node n) {
    if (n == null) return 0;
    unlink(n);
    return n.value;
  }

  private void unlink(Node n) {
    if (n == head) head = n.next;
    else n.prev.next = n.next;
    if (n == tail) tail = n.prev;
    else n.next.prev = n.prev;
    n.prev = n.next = null;
  }
}
