// SPDX-License-Identifier: Apache-2.0
/** The checker reads a setting in a singleton enum, and a static method changes it. */
public class Seat {
  private enum Settings {
    INSTANCE;
    int rows = 20;
  }

  private int row;

  public static void setRows(int rows) { Settings.INSTANCE.rows = rows; }

  public void move(int to) {
    if (to > 0 && to < Settings.INSTANCE.rows) row = to;
  }

  public boolean repOK() { return row == 0 || row < Settings.INSTANCE.rows; }
}
