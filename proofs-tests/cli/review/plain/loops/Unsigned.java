// SPDX-License-Identifier: Apache-2.0
/** Visits each int once. */
public class Unsigned {
  public static int checksum(int seed) {
    int i = 0;
    do {
      seed = seed * 31 + (seed >>> 7) + i;
    } while (++i != 0);
    return seed;
  }
}
