// SPDX-License-Identifier: Apache-2.0
/** Counts the numbers of a length whose digits have a given sum. Both loops end. */
public class Codes {
  public static long withSum(int digits, int sum) {
    if (digits < 1 || digits > 18) return 0;
    long end = 1, found = 0;
    for (int i = 0; i < digits; i++) end *= 10;
    for (long code = 0; code < end; code++) {
      int total = 0;
      for (long rest = code; rest > 0; rest /= 10) total += (int) (rest % 10);
      if (total == sum) found++;
    }
    return found;
  }
}
