// SPDX-License-Identifier: Apache-2.0
/** The lower end does not move once the interval has two numbers. */
public class Root {
  public static int of(int n) {
    if (n < 0 || n > 10000) return -1;
    int low = 0, high = n;
    while (low < high) {
      int middle = (low + high) / 2;
      if (middle * middle <= n) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}
