// SPDX-License-Identifier: Apache-2.0
// A doubly linked list that is its own node, and looks only at its neighbours.
public class Bead {
  Bead next;
  Bead previous;
  int color;
  public boolean valid() { return (next == null || next.previous == this) && (previous == null || previous.next == this); }
  public void isolate() { next = null; previous = null; }
  public void paint(int c) { color = c; }
  public void link(Bead b) { next = b; }
}
