// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** The checker sorts a clone of an array. */
public class Podium {
  private final int[] times = {3, 1};
  public int first() { return times[0]; }
  boolean repOK() {
    if (times.length != 2) return false;
    int[] sorted = times.clone();
    Arrays.sort(sorted);
    return sorted[0] > 0;
  }
}
