// SPDX-License-Identifier: Apache-2.0
// A sorted list that is its own node, and looks only at the next cell.
public class Cell {
  Cell next;
  int key;
  public boolean valid() { return next == null || key <= next.key; }
  public void cut() { next = null; }
  public void link(Cell c) { if (c == null || key <= c.key) next = c; }
  public void linkAny(Cell c) { next = c; }
  public void lowerNext() { if (next != null) next.key = key; }
}
