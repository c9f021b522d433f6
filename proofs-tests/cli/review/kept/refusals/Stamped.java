// SPDX-License-Identifier: Apache-2.0
import java.time.Instant;
import java.util.NoSuchElementException;

/** The constructor notes the time. */
public class Stamped {
  private static class Node {
    int key;
    Node next;
  }

  private final Instant created = Instant.now();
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
