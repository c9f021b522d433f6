// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** The stack is an abstract class, which a subclass only names. */
public abstract class Based {
  private static class Node {
    int key;
    Node next;
  }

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

  public static class Plain extends Based {}
}
