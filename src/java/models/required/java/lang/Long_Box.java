// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Only a known value uses the cache. HeapsumBoxes keeps == exact for the others. */
@SuppressWarnings({"removal", "deprecation"})
class Long_Box {
  boolean shared$;

  static class LongCache {
    static final Long[] cache = new Long[256];
  }

  public static Long valueOf(long n) {
    if (isKnown(n) && (n > 127 || n < -128)) return new Long(n);
    boolean isSmall = both(-128 <= n, n <= 127);
    int slot = (int) n + 128;
    if (!isKnown(n)) return allocate(n, select(isSmall, HeapsumBoxes.LONG + slot, 0));
    Long[] cache = LongCache.cache;
    if (cache[slot] == null) cache[slot] = allocate(n, HeapsumBoxes.LONG + slot);
    return cache[slot];
  }

  private static Long allocate(long n, int slot) {
    Long box = new Long(n);
    ((Long_Box) (Object) box).shared$ = true;
    HeapsumBoxes.place(box, slot, isKnown(n));
    return box;
  }
}
