// SPDX-License-Identifier: Apache-2.0
/** The recursion in a loop does not lower its argument. */
public class Stairs {
  public static int ways(int n) {
    if (n <= 0 || n > 5) return 1;
    int sum = 0;
    for (int step = 0; step != 2; step++) sum += ways(n - step);
    return sum;
  }
}
