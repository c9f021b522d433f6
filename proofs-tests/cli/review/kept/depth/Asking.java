// SPDX-License-Identifier: Apache-2.0
/** Each node asks the next one, in a void method of the node. */
public class Asking {
  private static class Node {
    int key, hits;
    Node next;
    void touch() {
      hits = 0;
      if (next != null) next.touch();
    }
  }

  private Node head;

  public void push(int key) {
    if (key < 0) return;
    Node n = new Node();
    n.key = key;
    n.next = head;
    head = n;
  }

  public void touch() {
    if (head != null) head.touch();
  }

  public boolean repOK() {
    for (Node p = head; p != null; p = p.next)
      if (p.key < 0) return false;
    return true;
  }
}
