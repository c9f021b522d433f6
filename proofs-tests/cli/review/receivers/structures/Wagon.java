// SPDX-License-Identifier: Apache-2.0
// A doubly linked list that is its own node, and that a loop checks to its end.
public class Wagon {
  Wagon next;
  Wagon previous;
  public boolean valid() {
    int n = 0;
    for (Wagon w = this; w.next != null; w = w.next) if (++n > 2 || w.next.previous != w) return false;
    return true;
  }
  public void uncouple() { next = null; }
  public void forget() { if (next != null) next.previous = null; }
}
