// SPDX-License-Identifier: Apache-2.0
/** An element of the result is the array if an argument says so. */
public class Aliased {
  private final int[] cells = new int[1];

  public int[] pick(int n) {
    int[][] both = {cells.clone(), cells};
    return both[n & 1];
  }

  public boolean repOK() { return cells != null && cells.length == 1 && cells[0] >= 0; }
}
