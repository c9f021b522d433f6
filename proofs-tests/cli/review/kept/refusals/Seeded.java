// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** One constructor takes a first key, and the other makes an empty stack. */
public class Seeded {
  private static class Node {
    int key;
    Node next;
  }

  private Node head;
  private String name;

  public Seeded(int first) {
    head = new Node();
    head.key = Math.max(first, 0);
  }

  public Seeded(String name) { this.name = name; }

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
