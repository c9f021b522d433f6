// SPDX-License-Identifier: Apache-2.0
/** All empty objects share one array. */
public class Emptied {
  private static final int[] NONE = {};
  private int[] cells = NONE;

  public void clear() { cells = NONE; }

  public void set(int x) { cells = new int[] {Math.max(0, x)}; }

  public boolean repOK() { return cells != null && (cells.length == 0 || cells[0] >= 0); }
}
