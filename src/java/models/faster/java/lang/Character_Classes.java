// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** The classes and cases of a char, each as one term. The JDK's tables serve for code points beyond 16 bits. */
class Character_Classes {
  private static native int original$digit(int c, int radix);
  private static native boolean original$isDigit(int c);
  private static native boolean original$isLetter(int c);
  private static native boolean original$isUpperCase(int c);
  private static native boolean original$isLowerCase(int c);
  private static native int original$toUpperCase(int c);
  private static native int original$toLowerCase(int c);

  private static boolean isAscii(int c) {
    boolean is = between(c, 0, 127);
    return isKnown(is) && is;
  }

  private static boolean isInTables(int c) { return UnicodeTables.fitRelease() && between(c, 0, 0xffff); }

  public static boolean isWhitespace(int c) {
    boolean ofAscii = either(between(c, 9, 13), between(c, 28, 32));
    if (isAscii(c)) return ofAscii;
    boolean isSpace = either(both(between(c, 0x2000, 0x200a), c != 0x2007), either(c == 0x1680, either(c == 0x205f, c == 0x3000)));
    return either(ofAscii, either(isSpace, between(c, 0x2028, 0x2029)));
  }

  public static boolean isDigit(int c) {
    if (isAscii(c)) return between(c, '0', '9');
    if (isInTables(c)) return UnicodeTables.zero(c) != 0;
    return original$isDigit(c);
  }

  public static int digit(int c, int radix) {
    if (!isAscii(c) && !isInTables(c)) return original$digit(c, radix);
    int zero = isAscii(c) ? select(between(c, '0', '9'), (int) '0', 0) : UnicodeTables.zero(c);
    int digit = select(zero != 0, c - zero & 15, -1);
    if (isKnown(radix) && radix == 10) return digit;
    boolean isLatin = either(between(c | 32, 'a', 'z'), either(between(c, 0xff21, 0xff3a), between(c, 0xff41, 0xff5a)));
    digit = select(isLatin, (c & 31) + 9, digit);
    return select(both(between(radix, 2, 36), digit < radix), digit, -1);
  }

  public static boolean isLetter(int c) {
    if (isAscii(c)) return between(c | 32, 'a', 'z');
    if (isInTables(c)) return UnicodeTables.letter(c) != 0;
    return original$isLetter(c);
  }

  public static boolean isLetterOrDigit(int c) { return either(isLetter(c), isDigit(c)); }

  public static boolean isUpperCase(int c) {
    if (isAscii(c)) return between(c, 'A', 'Z');
    if (isInTables(c)) return UnicodeTables.upperCase(c) != 0;
    return original$isUpperCase(c);
  }

  public static boolean isLowerCase(int c) {
    if (isAscii(c)) return between(c, 'a', 'z');
    if (isInTables(c)) return UnicodeTables.lowerCase(c) != 0;
    return original$isLowerCase(c);
  }

  public static int toUpperCase(int c) {
    if (isAscii(c)) return LetterCases.flipped((char) c, 'a');
    if (isInTables(c)) return (char) (c + UnicodeTables.toUpper(c));
    return original$toUpperCase(c);
  }

  public static int toLowerCase(int c) {
    if (isAscii(c)) return LetterCases.flipped((char) c, 'A');
    if (isInTables(c)) return (char) (c + UnicodeTables.toLower(c));
    return original$toLowerCase(c);
  }
}
