// SPDX-License-Identifier: Apache-2.0
/** The recursion is as deep as the array is long. */
public class Summing {
  private final int[] cells;

  public Summing(int size) {
    if (size < 0) throw new IllegalArgumentException();
    cells = new int[size];
  }

  public void reset() { reset(0); }

  private void reset(int i) {
    if (i < cells.length) {
      cells[i] = 0;
      reset(i + 1);
    }
  }

  public boolean repOK() {
    if (cells == null) return false;
    for (int c : cells)
      if (c < 0) return false;
    return true;
  }
}
