// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** The test is of the head, and isEmpty reads the size. */
public class Both {
  private static class Node {
    int key;
    Node next;
  }

  private Node head;
  private int size;

  public boolean isEmpty() { return size == 0; }

  public int pop() {
    if (head == null) throw new NoSuchElementException();
    int key = head.key;
    head = head.next;
    size--;
    return key;
  }

  private static int count(Node n) { return n == null ? 0 : 1 + count(n.next); }

  public boolean repOK() { return size == count(head); }
}
