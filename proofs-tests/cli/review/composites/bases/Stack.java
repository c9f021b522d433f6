// SPDX-License-Identifier: Apache-2.0
// A stack that adds a limit to the invariant of its base class.
abstract class Pile {
  static final class Node { Pile pile; Node next; }
  Node top;
  int size;
  boolean isLinked() {
    int n = 0;
    for (Node at = top; at != null; at = at.next) if (at.pile != this || ++n > size) return false;
    return n == size;
  }
}
public class Stack extends Pile {
  private int limit;
  public boolean valid() { return isLinked() && size <= limit; }
  public void push() { if (size < limit) { Node n = new Node(); n.pile = this; n.next = top; top = n; size++; } }
  public void clear() { top = null; size = 0; }
  public void force() { Node n = new Node(); n.pile = this; n.next = top; top = n; size++; }
}
