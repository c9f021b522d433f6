// SPDX-License-Identifier: Apache-2.0
/** The search stops shrinking its range, although it assigns to a bound. */
public class Halves {
  public static int root(int n) {
    int low = 0, high = n & 15;
    while (low < high) {
      int middle = (low + high) / 2;
      if (middle * middle <= n) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}
