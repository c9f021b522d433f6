// SPDX-License-Identifier: Apache-2.0
/** The list has at most eight nodes, so the recursion is short. */
public class Recent {
  private static class Node {
    int key;
    Node next;
  }

  private Node head;
  private int size;

  public void push(int key) {
    if (size == 8) return;
    Node n = new Node();
    n.key = key;
    n.next = head;
    head = n;
    size++;
  }

  public boolean has(int key) { return has(head, key); }

  private static boolean has(Node n, int key) {
    return n != null && (n.key == key || has(n.next, key));
  }

  private static int count(Node n) { return n == null ? 0 : 1 + count(n.next); }

  public boolean repOK() { return size <= 8 && size == count(head); }
}
