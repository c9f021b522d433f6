// SPDX-License-Identifier: Apache-2.0
/** The last of twelve cells of a constant is invalid. */
public final class Months {
  public static final Months USUAL =
      new Months(new int[] {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 0});
  private final int[] days;
  private Months(int[] days) { this.days = days; }

  public int rate(int month) { return month < 0 || month >= days.length ? 0 : 1000 / days[month]; }

  public boolean repOK() {
    if (days == null) return false;
    for (int i = 0; i < days.length; i++)
      if (days[i] <= 0) return false;
    return true;
  }
}
