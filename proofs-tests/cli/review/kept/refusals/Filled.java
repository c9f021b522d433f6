// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** The constructor marks each of its many cells as free. */
public class Filled {
  private static class Node {
    int key;
    Node next;
  }

  private final int[] seen = new int[256];
  private Node head;

  public Filled() {
    for (int i = 0; i < 256; i++) seen[i] = -1;
  }

  public int pop() {
    if (head == null) throw new NoSuchElementException();
    int key = head.key;
    head = head.next;
    return key;
  }

  public boolean repOK() {
    for (Node p = head; p != null; p = p.next)
      if (p.key < 0) return false;
    return true;
  }
}
