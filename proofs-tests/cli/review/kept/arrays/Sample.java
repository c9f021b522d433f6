// SPDX-License-Identifier: Apache-2.0
/** Only the first entries are kept, but the count of all overflows after 2^31 calls. */
public class Sample {
  private final int[] first = new int[500];
  private int seen;

  public void add(int x) {
    if (x < 0) return;
    if (seen < first.length) first[seen] = x;
    seen++;
  }

  public boolean repOK() {
    if (first == null || first.length != 500 || seen < 0) return false;
    for (int i = 0; i < Math.min(seen, first.length); i++)
      if (first[i] < 0) return false;
    return true;
  }
}
