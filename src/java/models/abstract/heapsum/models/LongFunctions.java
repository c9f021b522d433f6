// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.checkNumeral;
import static heapsum.models.Primitives.anyLong;
import static heapsum.models.StringModel.anyOfLength;

/** The conversions between a long and its digits. */
@Replaces("java.lang.Long")
public final class LongFunctions {
  private LongFunctions() {}

  public static long parseLong(String digits, int radix) {
    checkNumeral(digits);
    return anyLong();
  }

  public static String toString(long n) { return anyOfLength(1, StringModel.LONGEST_LONG); }

  public static String toString(long n, int radix) { return anyOfLength(1, Long.SIZE + 1); }

  public static String toHexString(long n) { return anyOfLength(1, Long.SIZE / 4); }

  public static String toBinaryString(long n) { return anyOfLength(1, Long.SIZE); }
}
