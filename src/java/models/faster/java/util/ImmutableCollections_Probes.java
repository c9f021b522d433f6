// SPDX-License-Identifier: Apache-2.0
package java.util;

import static java.lang.HeapsumIntrinsics.*;

/** Set.of and Map.of find a symbolic value by comparing it with all keys. */
class ImmutableCollections_Probes {
  /** A JVM starts to iterate anywhere and in either direction. That gives all orders of so many keys, wherever they are. */
  private static final int FEW = 3;
  private static final int NEEDS_HASH = Integer.MIN_VALUE;

  /** Returns the slot of the key, or the complement of a free one. The table is being filled while it has fewer keys than size. */
  static int scan(Object[] table, int step, int size, Object key) {
    int found = -1, free = 0, keys = 0;
    for (int i = 0; i < table.length; i += step) {
      boolean isFree = same(table[i], null);
      free = select(isFree, i, free);
      keys += select(isFree, 0, 1);
      found = select(key.equals(table[i]), i, found);
    }
    if (size > FEW && keys < size) return NEEDS_HASH;
    return found < 0 ? ~free : found;
  }

  /** After a scan, some value may be away from the slot of its hash code. A record is not known as a value from the start. */
  static boolean needsScan(Object key, boolean isScanned) {
    if (key == null || key instanceof Record || !HeapsumKeys.isValue(key)) return false;
    return isScanned || !isKnown(HeapsumKeys.hashOf(key));
  }

  static class SetN {
    Object[] elements;
    int size;
    boolean isScanned$;

    private native int original$probe(Object element);

    private int probe(Object element) {
      if (!needsScan(element, isScanned$)) return original$probe(element);
      isScanned$ = true;
      int slot = scan(elements, 1, size, element);
      return slot == NEEDS_HASH ? original$probe(element) : slot;
    }
  }

  static class MapN {
    Object[] table;
    int size;
    boolean isScanned$;

    private native int original$probe(Object key);

    private int probe(Object key) {
      if (!needsScan(key, isScanned$)) return original$probe(key);
      isScanned$ = true;
      int slot = scan(table, 2, size, key);
      return slot == NEEDS_HASH ? original$probe(key) : slot;
    }
  }
}
