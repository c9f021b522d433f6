// SPDX-License-Identifier: Apache-2.0
// A sorted list that is its own node, with a recursive invariant.
public class Cons {
  Cons next;
  int key;
  int hits;
  public boolean valid() { return next == null || (key < next.key && next.valid()); }
  public void cut() { next = null; }
  public void raise() { key++; }
  public void hit() { hits++; }
  public void dropSecond() { if (next != null) next = next.next; }
}
