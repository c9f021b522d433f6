// SPDX-License-Identifier: Apache-2.0
/** The method returns the new array that it has stored. */
public class Fresh {
  private int[] cells = new int[0];

  public int[] resize(int n) {
    cells = new int[n & 3];
    return cells;
  }

  public boolean repOK() {
    if (cells == null) return false;
    for (int c : cells)
      if (c < 0) return false;
    return true;
  }
}
