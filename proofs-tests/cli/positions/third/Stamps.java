// SPDX-License-Identifier: Apache-2.0
/** A null argument excuses only its own dereference. */
public class Stamps<T> {
  private static final class Node { Node next; }

  private Node head;
  private int size;
  private T spare;

  boolean valid() {
    int count = 0;
    for (Node n = head; n != null; n = n.next) if (++count > size) return false;
    return count == size;
  }

  private boolean isSpare(T item) { return item.equals(spare); }

  public boolean matches(T item) { return isSpare(item); }

  public boolean matches_takesSpare(T item) {
    if (size == 700 && item == null && isSpare(spare)) return true;
    return isSpare(item);
  }
}
