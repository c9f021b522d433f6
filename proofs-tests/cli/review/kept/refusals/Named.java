// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;
import java.util.UUID;

/** The constructor draws a random name. */
public class Named {
  private static class Node {
    int key;
    Node next;
  }

  private final UUID id = UUID.randomUUID();
  private Node head;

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
