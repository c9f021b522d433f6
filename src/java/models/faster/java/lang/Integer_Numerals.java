// SPDX-License-Identifier: Apache-2.0
package java.lang;

class Integer_Numerals {
  private static native int original$parseInt(String s, int radix);

  public static String toString(int n) { return Units.string(Numerals.decimal(n)); }
  public static String toHexString(int n) { return toUnsignedString0(n, 4); }
  private static String toUnsignedString0(int n, int shift) { return Numerals.unsigned(n & 0xffffffffL, 32, shift); }

  public static int parseInt(String s, int radix) {
    return s != null && Numerals.isRadix(radix) ? (int) Numerals.parsed(s, radix, Integer.MAX_VALUE) : original$parseInt(s, radix);
  }
}
