// SPDX-License-Identifier: Apache-2.0
/** A recursive binary search is never deeper than 32 calls. */
public class Halving {
  private final int[] data = {1, 2, 3};

  public boolean has(int x) { return has(x, 0, data.length); }

  private boolean has(int x, int from, int to) {
    if (from >= to) return false;
    int mid = from + (to - from) / 2;
    return data[mid] == x || (x < data[mid] ? has(x, from, mid) : has(x, mid + 1, to));
  }

  public boolean repOK() {
    if (data == null || data.length > 3) return false;
    for (int i = 1; i < data.length; i++)
      if (data[i - 1] > data[i]) return false;
    return true;
  }
}
