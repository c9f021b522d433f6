// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** The checker sorts the array itself, and the method relies on that order. */
public class Laps {
  private final int[] times = {3, 1};
  public int[] gaps() { return new int[Math.min(5, times[1] - times[0])]; }
  boolean repOK() {
    if (times.length != 2) return false;
    Arrays.sort(times);
    return times[0] > 0;
  }
}
