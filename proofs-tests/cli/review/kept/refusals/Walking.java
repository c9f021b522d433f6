// SPDX-License-Identifier: Apache-2.0
import java.util.Iterator;
import java.util.NoSuchElementException;

/** A list with the usual iterator. */
public class Walking implements Iterable<Integer> {
  private static class Node {
    int key;
    Node next;
  }

  private Node head;

  public void push(int key) {
    if (key < 0) return;
    Node n = new Node();
    n.key = key;
    n.next = head;
    head = n;
  }

  public Iterator<Integer> iterator() {
    return new Iterator<Integer>() {
      private Node at = head;
      public boolean hasNext() { return at != null; }
      public Integer next() {
        if (at == null) throw new NoSuchElementException();
        int key = at.key;
        at = at.next;
        return key;
      }
    };
  }

  public boolean repOK() {
    for (Node p = head; p != null; p = p.next)
      if (p.key < 0) return false;
    return true;
  }
}
