// SPDX-License-Identifier: Apache-2.0
/** The counter wraps around before it passes the limit. */
public class Wrapping {
  public static int mix(int seed) {
    for (int i = 0; i <= Integer.MAX_VALUE; i++) seed = seed * 31 + i;
    return seed;
  }
}
