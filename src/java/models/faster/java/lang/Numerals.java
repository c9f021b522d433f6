// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Prints and parses whole numbers. Only a string that is not a number forks. */
final class Numerals {
  private Numerals() {}

  static char[] decimal(int n) {
    if (isKnown(n) || Units.isInduction()) return byLoop(n);
    char[] all = new char[11];
    int length = select(n < 0, 2, 1);
    all[10] = digit(n % 10);
    all[0] = '-';
    for (int i = 1, power = 10, rest = n / 10; i < 10; i++, power *= 10, rest /= 10) {
      all[10 - i] = select(between(n, 1 - power, power - 1), '-', digit(rest % 10));
      length = select(n >= power, i + 1, select(n <= -power, i + 2, length));
    }
    return slice(all, all.length - length, length);
  }

  static char[] decimal(long n) {
    if (isKnown(n) || Units.isInduction()) return byLoop(n);
    char[] all = new char[20];
    int length = select(n < 0, 2, 1);
    all[19] = digit((int) (n % 10));
    all[0] = '-';
    long power = 10, rest = n / 10;
    for (int i = 1; i < 19; i++, power *= 10, rest /= 10) {
      all[19 - i] = select(both(n > -power, n < power), '-', digit((int) (rest % 10)));
      length = select(n >= power, i + 1, select(n <= -power, i + 2, length));
    }
    return slice(all, all.length - length, length);
  }

  /** No branch depends on a quotient, and the assumption always holds: both spare induction hard queries. */
  private static char[] byLoop(long n) {
    boolean isNegative = n < 0;
    int length = isNegative ? 2 : 1;
    for (long power = 10; power > 0 && either(n >= power, n <= -power); power *= 10) length++;
    assume(between(length, 1, 20));
    char[] all = new char[length];
    for (int i = length - 1; between(i, 0, length - 1); i--, n /= 10) all[i] = digit((int) (n % 10));
    if (isNegative) all[0] = '-';
    return all;
  }

  /** Returns the digit of a remainder from -9 to 9, as a term whose range shows that it is one. */
  private static native char digit(int remainder);

  /** Prints the low bits of a number in the radix 2^shift. */
  static String unsigned(long n, int bits, int shift) {
    char[] all = new char[(bits + shift - 1) / shift];
    int length = 1;
    for (int i = 0; i < all.length; i++, n >>>= shift) {
      int digit = (int) n & (1 << shift) - 1;
      all[all.length - 1 - i] = (char) select(digit < 10, '0' + digit, 'a' - 10 + digit);
      length = select(digit != 0, i + 1, length);
    }
    return Units.string(slice(all, all.length - length, length));
  }

  /** The string must be a number from -greatest - 1 to greatest. */
  static long parsed(String s, int radix, long greatest) {
    char[] units = Units.of(s);
    boolean isNegative = element(units, 0) == '-', hasSign = either(isNegative, element(units, 0) == '+');
    boolean isNumber = units.length > select(hasSign, 1, 0);
    long n = 0, limit = greatest / radix;
    int lastDigit = (int) (greatest % radix) + select(isNegative, 1, 0);
    for (int i = 0, most = most(units.length); i < most; i++) {
      int digit = Character.digit(element(units, i), radix);
      boolean counts = both(i < units.length, either(i > 0, !hasSign));
      // The magnitude of the least long is negative, and in a radix that is a power of two it ends in 0.
      boolean isLeast = both(lastDigit == radix, both(n == limit + 1, digit == 0));
      boolean fits = either(both(n >= 0, n < limit), either(both(n == limit, digit <= lastDigit), isLeast));
      isNumber = both(isNumber, either(!counts, both(digit >= 0, fits)));
      n = select(counts, n * radix + (digit & (radix <= 16 ? 15 : 63)), n);
    }
    if (!isNumber) throw NumberFormatException.forInputString(s, radix);
    return select(isNegative, -n, n);
  }

  /** False in induction too, where the JDK's loop runs. */
  static boolean isRadix(int radix) { return isKnown(radix) && between(radix, 2, 36); }
}
