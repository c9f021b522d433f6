// SPDX-License-Identifier: Apache-2.0
/** A stack of numbers whose first node is in an object of its own. */
public class Anchored {
  static final class Node {
    int value;
    Node next;
  }

  static final class Anchor {
    Node first;
  }

  private final Anchor anchor = new Anchor();
  private int size;

  boolean repOK() {
    if (anchor == null) return false;
    int count = 0;
    for (Node n = anchor.first; n != null; n = n.next) if (++count > size) return false;
    return count == size;
  }

  public void push(int value) {
    Node n = new Node();
    n.value = value;
    n.next = anchor.first;
    anchor.first = n;
    size++;
  }

  public boolean contains(int value) {
    for (Node n = anchor.first; n != null; n = n.next) if (n.value == value) return true;
    return false;
  }
}
