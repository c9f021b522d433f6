// SPDX-License-Identifier: Apache-2.0
/** The copy of a matrix shares its rows with the caller. */
public class Rows {
  private final int[][] rows = new int[1][1];

  public int[][] rows() { return rows.clone(); }

  public boolean repOK() {
    return rows != null && rows.length == 1 && rows[0] != null
        && (rows[0].length == 0 || rows[0][0] >= 0);
  }
}
