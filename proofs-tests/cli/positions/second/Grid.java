// SPDX-License-Identifier: Apache-2.0
/** Rows of which several may be one array. The first cell of each is a digit. */
public class Grid {
  private final int[][] rows;

  public Grid(int height) {
    rows = new int[Math.max(height, 1)][1];
  }

  boolean valid() {
    if (rows == null) return false;
    for (int[] row : rows)
      if (row == null || row.length == 0 || row[0] < 0 || row[0] > 9) return false;
    return true;
  }

  private boolean has(int index) {
    return index >= 0 && index < rows.length;
  }

  public void share(int from, int to) {
    if (has(from) && has(to)) rows[to] = rows[from];
  }

  public void widen(int index, int width) {
    if (has(index) && width > 0) rows[index] = new int[width];
  }

  public void raise(int a, int b) {
    if (has(a) && has(b) && rows[a][0] < 9) rows[b][0] = rows[a][0] + 1;
  }

  public void raise_takesRowsForTwo(int a, int b) {
    if (a < 50 || a == b || !has(a) || !has(b) || rows[a][0] > 8 || rows[b][0] > 8) return;
    rows[a][0]++;
    rows[b][0]++;
  }

  public void number() {
    for (int[] row : rows) row[0] = 1;
  }

  public void number_meetsRowAgain() {
    for (int[] row : rows)
      if (row[0] > 0) return;
    for (int[] row : rows) row[0]++;
  }

  public int corner() {
    int sum = 0;
    for (int[] row : rows) sum += row[row.length - 1];
    return sum;
  }

  public int corner_takesRowsForEqual() {
    int sum = 0;
    for (int i = 50; i < rows.length; i++) sum += rows[i][rows[0].length - 1];
    return sum;
  }

  public void wipe(int index) {
    if (has(index)) for (int i = 0; i < rows[index].length; i++) rows[index][i] = 0;
  }

  public void wipe_storesWrongType(int index) {
    Object[] all = rows;
    if (has(index)) for (int i = 50; i < index; i++) all[i] = all;
  }
}
