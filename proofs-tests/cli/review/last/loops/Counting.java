// SPDX-License-Identifier: Apache-2.0
/** These loops end, although some take seconds. */
public class Counting {
  public static long skipping(int n) {
    long hash = n, i = 0;
    while (i != 3_000_000_000L) {
      if (i % 8 == 0) {
        i++;
        continue;
      }
      hash = hash * 31 + 1;
      i++;
    }
    return hash;
  }
  public static long down(int n) {
    long hash = n, left = 3_000_000_000L;
    while (left-- != 0) hash = hash * 31 + 1;
    return hash;
  }
  public static long after(int n) {
    long hash = n, i = 0;
    do {
      hash = hash * 31 + 1;
    } while (++i != 3_000_000_000L);
    return hash;
  }
  public static long leaving(int n) {
    long hash = n;
    for (long i = 0;; i++) {
      if (i == 3_000_000_000L) break;
      hash = hash * 31 + 1;
    }
    return hash;
  }
  public static long mirrored(int n) {
    long hash = n;
    for (long i = 0; 3_000_000_000L != i; i++) hash = hash * 31 + 1;
    return hash;
  }
  public static long nested(int n) {
    long hash = n;
    for (int row = 0; row != 60_000; row++)
      for (int column = 0; column != 60_000; column++) hash = hash * 31 + 1;
    return hash;
  }
  public static long brief(int n) {
    long sum = 0;
    int i = 0;
    while (i != 10) {
      if (i == n) {
        i++;
        continue;
      }
      sum += i;
      i++;
    }
    return sum;
  }
  public static long pairs(int n) {
    long sum = n;
    for (int i = 0; i != 8; i++) {
      sum += i;
      i++;
    }
    return sum;
  }
}
