// SPDX-License-Identifier: Apache-2.0
public class Search {
  public static int lowerBound(int[] sorted, int key) {
    if (sorted == null) return 0;
    int low = 0, high = sorted.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (sorted[middle] < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  public static int gcd(int a, int b) {
    while (b != 0) {
      int rest = a % b;
      a = b;
      b = rest;
    }
    return a;
  }
}
