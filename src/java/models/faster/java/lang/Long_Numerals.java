// SPDX-License-Identifier: Apache-2.0
package java.lang;

class Long_Numerals {
  private static native long original$parseLong(String s, int radix);

  public static String toString(long n) { return Units.string(Numerals.decimal(n)); }
  static String toUnsignedString0(long n, int shift) { return Numerals.unsigned(n, 64, shift); }

  public static long parseLong(String s, int radix) {
    return s != null && Numerals.isRadix(radix) ? Numerals.parsed(s, radix, Long.MAX_VALUE) : original$parseLong(s, radix);
  }
}
