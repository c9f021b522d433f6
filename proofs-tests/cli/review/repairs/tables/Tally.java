// SPDX-License-Identifier: Apache-2.0
// Counts in an array.
public class Tally {
  private final int[] counts = new int[3];

  public void note(int bucket) { if (bucket >= 0 && bucket < 3) counts[bucket]++; }
  public int count(int bucket) { return bucket >= 0 && bucket < 3 ? counts[bucket] : 0; }
  public static void swap(long[] a) { if (a != null && a.length > 1) { long t = a[0]; a[0] = a[1]; a[1] = t; } }
  public static void mark(boolean[][] grid) { if (grid != null && grid.length > 0 && grid[0] != null && grid[0].length > 0) grid[0][0] = true; }
}
