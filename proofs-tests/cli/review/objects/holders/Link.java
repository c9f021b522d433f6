// SPDX-License-Identifier: Apache-2.0
// A sorted list that is its own node. Some methods hand out a node that the receiver does not reach.
public class Link {
  private int key;
  private Link next;

  boolean valid() { return next == null || (key < next.key && next.valid()); }

  public Link[] twins() { Link a = new Link(); a.next = new Link(); return new Link[] {a}; }
  public void cut() { next = null; }
  public void skip() { if (next != null) next = next.next; }
  public void append() { if (next == null) { next = new Link(); next.key = key; } }
}
