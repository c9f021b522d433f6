// SPDX-License-Identifier: Apache-2.0
/** One method is faulty, and the others are not. */
public class Meter {
  private int level;

  public void raise() {
    if (level < 9) level++;
  }

  public void lower() { level--; }

  public int level() { return 100 / (level + 1); }

  public boolean repOK() { return level >= 0 && level <= 9; }
}
