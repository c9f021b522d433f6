// SPDX-License-Identifier: Apache-2.0
package java.util;

import static java.lang.HeapsumIntrinsics.*;

/** What the models of hash tables know of keys. */
public final class HeapsumKeys {
  private HeapsumKeys() {}

  /**
   * A value is null, a string, an integral or boolean box, an enum constant, or a record of values whose hash code was asked for.
   * It never changes, its equals has no effect, and equal values have one hash code. So a lookup needs only equals.
   */
  public static native boolean isValue(Object key);

  /** True for null, and if a number stands for the identity hash of the key (docs/reference/semantics.md, D24). */
  static native boolean isNumbered(Object key);

  public static boolean areEqual(Object value, Object other) {
    return value == null ? same(other, null) : value.equals(other);
  }

  /** An enum constant has an identity hash, for which any number may stand. */
  public static int hashOf(Object key) {
    return key instanceof Enum<?> constant ? constant.ordinal() : key.hashCode();
  }

  /** Forks on a number from 0 to a known limit, and returns it as a literal. */
  public static int literal(int n, int limit) {
    for (int i = 0; i < limit; i++) if (n == i) return i;
    return limit;
  }

  /** An input has one bin, and a larger table may put a new key elsewhere. A path that stands for those ends as unsupported. */
  public static native void leaveOutLargerTables();

  /** Ends the path as unsupported. */
  public static native void unknownOrder();
}
