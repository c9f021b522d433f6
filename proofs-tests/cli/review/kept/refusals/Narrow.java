// SPDX-License-Identifier: Apache-2.0
/** The test narrows the size, so it also refuses a stack of 65536 elements. */
public class Narrow {
  private static class Node {
    int key;
    Node next;
  }

  private Node head;
  private int size;

  public void push(int key) {
    Node n = new Node();
    n.key = key;
    n.next = head;
    head = n;
    size++;
  }

  public boolean isEmpty() { return size == 0; }

  public int peek() {
    if ((char) size == 0) throw new IllegalStateException();
    return head.key;
  }

  public boolean repOK() {
    int n = 0;
    for (Node p = head; p != null; p = p.next) n++;
    return n == size;
  }
}
