// SPDX-License-Identifier: Apache-2.0
/** The recursion in a loop lowers its argument. */
public class Ladder {
  public static int ways(int n) {
    if (n <= 0 || n > 5) return 1;
    int sum = 0;
    for (int step = 1; step != 3; step++) sum += ways(n - step);
    return sum;
  }
}
