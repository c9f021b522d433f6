// SPDX-License-Identifier: Apache-2.0
/** Counts the placements of n queens. It ends for every n, after a time that is exponential in n. */
public class Queens {
  public static long count(int n) {
    if (n < 1 || n > 30) return 0;
    return place((1 << n) - 1, 0, 0, 0);
  }

  private static long place(int all, int columns, int left, int right) {
    if (columns == all) return 1;
    long found = 0;
    int free = all & ~(columns | left | right);
    while (free != 0) {
      int bit = free & -free;
      free -= bit;
      found += place(all, columns | bit, (left | bit) << 1, (right | bit) >>> 1);
    }
    return found;
  }
}
