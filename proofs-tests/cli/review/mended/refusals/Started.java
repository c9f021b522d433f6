// SPDX-License-Identifier: Apache-2.0
/** The only constructor takes a first key, and pop refuses an empty list. */
public class Started {
  private static class Node {
    int key;
    Node next;
  }
  private Node head;

  public Started(int first) {
    head = new Node();
    head.key = first;
  }

  public int pop() {
    if (head == null) throw new IllegalStateException();
    int key = head.key;
    head = head.next;
    return key;
  }

  public boolean isEmpty() { return head == null; }

  public boolean repOK() { return head == null || head.next == null; }
}
