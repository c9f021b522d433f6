// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.checkNumeral;
import static heapsum.models.Failures.nonNull;
import static heapsum.models.Primitives.anyLong;

/** The conversions between a double and its digits. */
@Replaces("java.lang.Double")
public final class DoubleFunctions {
  private DoubleFunctions() {}

  public static double parseDouble(String digits) {
    checkNumeral(nonNull(digits));
    return Double.longBitsToDouble(anyLong());
  }

  public static String toString(double n) { return StringModel.valueOf(n); }
}
