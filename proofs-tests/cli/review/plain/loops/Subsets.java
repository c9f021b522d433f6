// SPDX-License-Identifier: Apache-2.0
/** Each iteration lowers a number that is not negative, so the loop ends. */
public class Subsets {
  public static long withEvenSize(int items) {
    if (items < 0 || items > 62) return 0;
    long all = (1L << items) - 1, found = 1;
    for (long subset = all; subset > 0; subset = (subset - 1) & all) {
      if (Long.bitCount(subset) % 2 == 0) found++;
    }
    return found;
  }
}
