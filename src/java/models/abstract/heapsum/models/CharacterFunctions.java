// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Primitives.anyBoolean;
import static heapsum.models.Primitives.anyInt;

/** The functions that look a code point up in the tables of Unicode. Those for a char call these. */
@Replaces("java.lang.Character")
public final class CharacterFunctions {
  private CharacterFunctions() {}

  public static boolean isDigit(int codePoint) { return anyBoolean(); }

  public static boolean isLetter(int codePoint) { return anyBoolean(); }

  public static boolean isLetterOrDigit(int codePoint) { return anyBoolean(); }

  public static boolean isLowerCase(int codePoint) { return anyBoolean(); }

  public static boolean isUpperCase(int codePoint) { return anyBoolean(); }

  public static boolean isTitleCase(int codePoint) { return anyBoolean(); }

  public static boolean isWhitespace(int codePoint) { return anyBoolean(); }

  public static boolean isSpaceChar(int codePoint) { return anyBoolean(); }

  public static boolean isAlphabetic(int codePoint) { return anyBoolean(); }

  public static boolean isDefined(int codePoint) { return anyBoolean(); }

  public static boolean isJavaIdentifierStart(int codePoint) { return anyBoolean(); }

  public static boolean isJavaIdentifierPart(int codePoint) { return anyBoolean(); }

  private static int inOtherCase(int codePoint) {
    return Character.isValidCodePoint(codePoint) ? anyInt(0, Character.MAX_CODE_POINT) : codePoint;
  }

  public static int toLowerCase(int codePoint) { return inOtherCase(codePoint); }

  public static int toUpperCase(int codePoint) { return inOtherCase(codePoint); }

  public static int toTitleCase(int codePoint) { return inOtherCase(codePoint); }

  public static int digit(int codePoint, int radix) {
    return radix < Character.MIN_RADIX || radix > Character.MAX_RADIX ? -1 : anyInt(-1, radix - 1);
  }
}
