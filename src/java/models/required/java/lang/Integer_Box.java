// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Only a known value uses the cache. HeapsumBoxes keeps == exact for the others. */
@SuppressWarnings({"removal", "deprecation"})
class Integer_Box {
  boolean shared$;

  static class IntegerCache {
    static final Integer[] cache = new Integer[256];
  }

  public static Integer valueOf(int n) {
    if (isKnown(n) && (n > 127 || n < -128)) return new Integer(n);
    boolean isSmall = both(-128 <= n, n <= 127);
    int slot = n + 128;
    if (!isKnown(n)) return allocate(n, select(isSmall, HeapsumBoxes.INTEGER + slot, 0));
    Integer[] cache = IntegerCache.cache;
    if (cache[slot] == null) cache[slot] = allocate(n, HeapsumBoxes.INTEGER + slot);
    return cache[slot];
  }

  private static Integer allocate(int n, int slot) {
    Integer box = new Integer(n);
    ((Integer_Box) (Object) box).shared$ = true;
    HeapsumBoxes.place(box, slot, isKnown(n));
    return box;
  }
}
