// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Primitives.hasOnlyIdentity;
import static heapsum.models.Primitives.name;
import static heapsum.models.Primitives.refuse;

/** A hash table runs no code of the user for a plain key, and the equality of such a key never changes. */
final class Keys {
  private Keys() {}

  static boolean isPlain(Object key) {
    return key == null || key instanceof String || key instanceof Integer || key instanceof Long
        || key instanceof Character || key instanceof Boolean || key instanceof Byte || key instanceof Short
        || key instanceof Float || key instanceof Double || key instanceof Enum || hasOnlyIdentity(key);
  }

  /** Returns whether compareTo of the two runs no code of the user, and never throws. */
  static boolean areOrdered(Object a, Object b) {
    return a instanceof String && b instanceof String || a instanceof Integer && b instanceof Integer
        || a instanceof Long && b instanceof Long || a instanceof Character && b instanceof Character;
  }

  static int nameOf(Object key) {
    if (!isPlain(key)) throw refuse("a key with its own equals, hashCode or compareTo");
    return name(key);
  }
}
