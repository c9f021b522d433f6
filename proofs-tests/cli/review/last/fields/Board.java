// SPDX-License-Identifier: Apache-2.0
/** The checker reads only the length of the public array of the singleton. */
public class Board {
  public static final Board INSTANCE = new Board();
  private Board() {}
  public final int[] cells = new int[4];
  public int last() { return cells[3]; }
  boolean repOK() { return cells != null && cells.length == 4; }
}
