// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.checkNumeral;
import static heapsum.models.Primitives.anyInt;
import static heapsum.models.StringModel.anyOfLength;

/** The conversions between an int and its digits. */
@Replaces("java.lang.Integer")
public final class IntegerFunctions {
  private IntegerFunctions() {}

  public static int parseInt(String digits, int radix) {
    checkNumeral(digits);
    return anyInt(Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  public static String toString(int n) { return anyOfLength(1, StringModel.LONGEST_INT); }

  public static String toString(int n, int radix) { return anyOfLength(1, Integer.SIZE + 1); }

  public static String toHexString(int n) { return anyOfLength(1, Integer.SIZE / 4); }

  public static String toBinaryString(int n) { return anyOfLength(1, Integer.SIZE); }
}
