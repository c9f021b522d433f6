// SPDX-License-Identifier: Apache-2.0
/** A copy clones the array. */
public class Cloned {
  private int[] cells = new int[0];

  public Cloned copy() {
    Cloned c = new Cloned();
    c.cells = cells.clone();
    return c;
  }

  public void clear() {
    if (cells.length > 0) cells[0] = 0;
  }

  public boolean repOK() { return cells != null && (cells.length == 0 || cells[0] >= 0); }
}
