// SPDX-License-Identifier: Apache-2.0
/** These loops end. */
public class Ending {
  public static int countdown(int n) {
    int sum = n;
    for (int left = 10; left != 0; left--) sum += left;
    return sum;
  }
  public static int either(int n) {
    int sum = 0, i = 0;
    while (12 != i) {
      if (n > i) {
        sum++;
        i++;
      } else {
        sum--;
        i += 1;
      }
    }
    return sum;
  }
  public static long checksum(int n) {
    long hash = n, i = 0;
    while (i != 3_000_000_000L) {
      hash = hash * 31 + i;
      i = 1 + i;
    }
    return hash;
  }
  public static int evens(int n) {
    int sum = n;
    for (int i = 0; i != 10; i += 2) sum += i;
    return sum;
  }
}
