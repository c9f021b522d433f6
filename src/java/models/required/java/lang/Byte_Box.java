// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Only a known value uses the cache. HeapsumBoxes keeps == exact for the others. */
@SuppressWarnings({"removal", "deprecation"})
class Byte_Box {
  boolean shared$;

  static class ByteCache {
    static final Byte[] cache = new Byte[256];
  }

  public static Byte valueOf(byte n) {
    boolean isSmall = both(-128 <= n, n <= 127);
    int slot = n + 128;
    if (!isKnown(n)) return allocate(n, select(isSmall, HeapsumBoxes.BYTE + slot, 0));
    if (!isSmall) return new Byte(n);
    Byte[] cache = ByteCache.cache;
    if (cache[slot] == null) cache[slot] = allocate(n, HeapsumBoxes.BYTE + slot);
    return cache[slot];
  }

  private static Byte allocate(byte n, int slot) {
    Byte box = new Byte(n);
    ((Byte_Box) (Object) box).shared$ = true;
    HeapsumBoxes.place(box, slot, isKnown(n));
    return box;
  }
}
