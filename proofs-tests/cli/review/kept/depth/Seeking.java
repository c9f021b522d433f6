// SPDX-License-Identifier: Apache-2.0
/** A tail call walks the list, and a JVM keeps a frame for each. */
public class Seeking {
  private static class Node {
    int key;
    Node next, prev;
  }

  private Node head, tail;

  public void push(int key) {
    Node n = new Node();
    n.key = key;
    n.next = head;
    if (head == null)
      tail = n;
    else
      head.prev = n;
    head = n;
  }

  public boolean has(int key) { return has(head, key); }

  private static boolean has(Node n, int key) {
    if (n == null) return false;
    if (n.key == key) return true;
    return has(n.next, key);
  }

  public boolean repOK() {
    Node last = null;
    for (Node p = head; p != null; p = p.next) {
      if (p.prev != last) return false;
      last = p;
    }
    return last == tail;
  }
}
