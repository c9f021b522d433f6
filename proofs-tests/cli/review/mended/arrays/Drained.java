// SPDX-License-Identifier: Apache-2.0
/** The method hands its array over, and takes a new one. */
public class Drained {
  private int[] cells = new int[1];

  public int[] drain() {
    int[] old = cells;
    cells = new int[old.length];
    return old;
  }

  public boolean repOK() { return cells != null && (cells.length == 0 || cells[0] >= 0); }
}
