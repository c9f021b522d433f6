// SPDX-License-Identifier: Apache-2.0
/** The getter returns the array if it is long. */
public class Leaked {
  private final int[] cells = new int[40];

  public int[] cells() { return cells.length > 32 ? cells : cells.clone(); }

  public boolean repOK() { return cells != null && (cells.length == 0 || cells[0] >= 0); }
}
