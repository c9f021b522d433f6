// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A doubly linked list that holds boxes, and returns their numbers. */
public class Parcels {
  private static final class Node {
    Integer value;
    Node prev, next;
  }

  private Node head, tail;

  boolean valid() {
    Node before = null;
    for (Node n = head; n != null; before = n, n = n.next) if (n.prev != before || n.value == null) return false;
    return before == tail;
  }

  public void add(Integer value) {
    if (value == null) throw new IllegalArgumentException();
    Node node = new Node();
    node.value = value;
    node.prev = tail;
    if (tail == null) head = node; else tail.next = node;
    tail = node;
  }

  public int removeLast() {
    if (tail == null) throw new NoSuchElementException();
    int value = tail.value;
    tail = tail.prev;
    if (tail == null) head = null; else tail.next = null;
    return value;
  }

  public boolean contains(Integer value) {
    for (Node n = head; n != null; n = n.next) if (n.value.equals(value)) return true;
    return false;
  }
}
