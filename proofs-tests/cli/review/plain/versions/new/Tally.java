// SPDX-License-Identifier: Apache-2.0
public class Tally {
  private final int[] counts = new int[4];

  public void add(int n) {
    counts[n & 3]++;
  }

  public int copyTo(int[] into) {
    if (into == null || into.length < 4) return 0;
    System.arraycopy(counts, 0, into, 0, 3);
    return 4;
  }
}
