// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** The only constructor takes its first keys from an array, which may be empty. */
public class Keyed {
  private static class Node {
    int key;
    Node next;
  }

  private Node head;

  public Keyed(int[] keys) {
    if (keys != null)
      for (int key : keys) {
        Node n = new Node();
        n.key = key;
        n.next = head;
        head = n;
      }
  }

  public int peek() {
    if (head == null) throw new NoSuchElementException();
    return head.key;
  }

  public boolean repOK() { return head == null || head.next != head; }
}
