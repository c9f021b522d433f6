// SPDX-License-Identifier: Apache-2.0
/** The checker reads a constant table. */
public class Day {
  private static final int[] DAYS = {31, 28, 31};
  private int month, day = 1;

  public void next() {
    if (day < DAYS[month]) {
      day++;
    } else {
      day = 1;
      month = (month + 1) % 3;
    }
  }

  public boolean repOK() { return month >= 0 && month < 3 && day >= 1 && day <= DAYS[month]; }
}
