// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A queue in a ring, which it holds by the last node. */
public class Round {
  private static final class Node {
    char value;
    Node next;
  }

  private Node last;
  private int size;

  boolean valid() {
    if (last == null) return size == 0;
    int count = 1;
    for (Node n = last.next; n != last; n = n.next) if (n == null || ++count > size) return false;
    return count == size;
  }

  public void enqueue(char value) {
    Node node = new Node();
    node.value = value;
    node.next = last == null ? node : last.next;
    if (last != null) last.next = node;
    last = node;
    size++;
  }

  public char dequeue() {
    if (last == null) throw new NoSuchElementException();
    Node first = last.next;
    if (first == last) last = null; else last.next = first.next;
    size--;
    return first.value;
  }
}
