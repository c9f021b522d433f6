// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** The last cell of a large constant is invalid. */
public final class Large {
  public static final Large USUAL = new Large(20000);
  private final int[] days;
  private Large(int n) {
    days = new int[n];
    Arrays.fill(days, 0, n - 1, 1);
  }

  public int rate(int at) { return at < 0 || at >= days.length ? 0 : 1000 / days[at]; }

  public boolean repOK() {
    if (days == null) return false;
    for (int i = 0; i < days.length; i++)
      if (days[i] <= 0) return false;
    return true;
  }
}
