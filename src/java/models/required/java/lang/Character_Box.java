// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Only a known value uses the cache. HeapsumBoxes keeps == exact for the others. */
@SuppressWarnings({"removal", "deprecation"})
class Character_Box {
  boolean shared$;

  static class CharacterCache {
    static final Character[] cache = new Character[128];
  }

  public static Character valueOf(char n) {
    boolean isSmall = n <= 127;
    int slot = n;
    if (!isKnown(n)) return allocate(n, select(isSmall, HeapsumBoxes.CHARACTER + slot, 0));
    if (!isSmall) return new Character(n);
    Character[] cache = CharacterCache.cache;
    if (cache[slot] == null) cache[slot] = allocate(n, HeapsumBoxes.CHARACTER + slot);
    return cache[slot];
  }

  private static Character allocate(char n, int slot) {
    Character box = new Character(n);
    ((Character_Box) (Object) box).shared$ = true;
    HeapsumBoxes.place(box, slot, isKnown(n));
    return box;
  }
}
