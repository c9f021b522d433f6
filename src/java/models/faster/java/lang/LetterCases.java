// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Converts the case of strings as in English. Strings of ASCII get a path of their own, because its terms are small. */
final class LetterCases {
  private static final char DOTTED_I = 0x130, DOTLESS_I = 0x131, LONG_S = 0x17f, KELVIN = 0x212a, SIGMA = 0x3a3;

  private LetterCases() {}

  /** Returns an arbitrary result. The JDK asks a BreakIterator whether a sigma ends a word. */
  private static native boolean endsWord();

  private static native void needsTables(boolean fitRelease);

  /** Changes the case of the 26 letters from the first on. */
  static char flipped(char c, char first) { return select(between(c, first, first + 25), (char) (c ^ 32), c); }

  private static char[] flipped(char[] units, char first) {
    char[] all = new char[most(units.length)];
    for (int i = 0; i < all.length; i++) all[i] = flipped(element(units, i), first);
    return slice(all, 0, units.length);
  }

  static char[] lower(String s) {
    char[] units = Units.of(s);
    return Units.areBelow(units, 128) ? flipped(units, 'A') : lowerBeyondAscii(units);
  }

  static char[] upper(String s) {
    char[] units = Units.of(s);
    return Units.areBelow(units, 128) ? flipped(units, 'a') : upperBeyondAscii(units);
  }

  /** Returns the offset in plane 1 of a pair that ends at the index, or 0. No other plane has cases, and only the low surrogate changes. */
  private static int inPlaneOne(char[] units, int i) {
    char high = element(units, i - 1), low = element(units, i);
    return select(both(i > 0, both(between(high, 0xd800, 0xd83f), Units.isLow(low))), (high & 63) << 10 | low & 1023, 0);
  }

  private static char[] lowerBeyondAscii(char[] units) {
    needsTables(UnicodeTables.fitRelease());
    char[] all = {};
    for (int i = 0, n = most(units.length); i < n; i++) {
      char c = element(units, i), lower = (char) (Character.toLowerCase(c) + UnicodeTables.pairToLower(inPlaneOne(units, i)));
      boolean mayBeFinal = both(i > 0, c == SIGMA);
      if (!isKnown(mayBeFinal) || mayBeFinal) lower = select(both(mayBeFinal, endsWord()), (char) 0x3c2, lower);
      all = Units.appended(all, slice(new char[] {lower, 0x307}, 0, select(i < units.length, select(c == DOTTED_I, 2, 1), 0)));
    }
    return all;
  }

  private static char[] upperBeyondAscii(char[] units) {
    needsTables(UnicodeTables.fitRelease());
    char[] all = {};
    for (int i = 0, n = most(units.length); i < n; i++) {
      char c = element(units, i), upper = (char) (Character.toUpperCase(c) + UnicodeTables.pairToUpper(inPlaneOne(units, i)));
      char second = UnicodeTables.secondCapital(c), third = UnicodeTables.thirdCapital(c);
      char[] capitals = {select(second == 0, upper, UnicodeTables.firstCapital(c)), second, third};
      all = Units.appended(all, slice(capitals, 0, select(i < units.length, select(second == 0, 1, select(third == 0, 2, 3)), 0)));
    }
    return all;
  }

  /** The arrays are equal but for case. */
  static boolean areAlike(char[] a, char[] b) {
    boolean hasAscii = either(Units.areBelow(a, 128), Units.areBelow(b, 128)), areAlike = a.length == b.length;
    int n = Units.min(most(a.length), most(b.length));
    if (hasAscii) for (int i = 0; i < n; i++) areAlike = both(areAlike, either(i >= a.length, nearAscii(element(a, i)) == nearAscii(element(b, i))));
    else for (int i = 0; i < n; i++) areAlike = both(areAlike, either(i >= a.length, folded(a, i) == folded(b, i)));
    return areAlike;
  }

  /** Folds the characters that are like one of ASCII. */
  private static char nearAscii(char c) {
    return select(between(c, DOTTED_I, DOTLESS_I), 'i', select(c == LONG_S, 's', select(c == KELVIN, 'k', flipped(c, 'A'))));
  }

  private static char folded(char[] units, int i) {
    needsTables(UnicodeTables.fitRelease());
    return (char) (Character.toLowerCase(Character.toUpperCase(element(units, i))) + UnicodeTables.pairToLower(inPlaneOne(units, i)));
  }
}
