// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Only a known value uses the cache. HeapsumBoxes keeps == exact for the others. */
@SuppressWarnings({"removal", "deprecation"})
class Short_Box {
  boolean shared$;

  static class ShortCache {
    static final Short[] cache = new Short[256];
  }

  public static Short valueOf(short n) {
    boolean isSmall = both(-128 <= n, n <= 127);
    int slot = n + 128;
    if (!isKnown(n)) return allocate(n, select(isSmall, HeapsumBoxes.SHORT + slot, 0));
    if (!isSmall) return new Short(n);
    Short[] cache = ShortCache.cache;
    if (cache[slot] == null) cache[slot] = allocate(n, HeapsumBoxes.SHORT + slot);
    return cache[slot];
  }

  private static Short allocate(short n, int slot) {
    Short box = new Short(n);
    ((Short_Box) (Object) box).shared$ = true;
    HeapsumBoxes.place(box, slot, isKnown(n));
    return box;
  }
}
