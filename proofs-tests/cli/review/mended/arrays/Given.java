// SPDX-License-Identifier: Apache-2.0
/** The getter returns the array itself only if it is empty. */
public class Given {
  private int[] cells = new int[1];

  public int[] cells() { return cells.length == 0 ? cells : cells.clone(); }

  public boolean repOK() { return cells != null && (cells.length == 0 || cells[0] >= 0); }
}
