// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Splitting at a literal, at \s, or at a run of one character or of \s. It forks on the number of parts. */
class String_Split extends String_Parts {
  private native String[] original$split(String regex, int limit);

  public String[] split(String regex) { return split(regex, 0); }

  public String[] split(String regex, int limit) {
    char[] pattern = Units.of(regex);
    if (!Units.areKnown(pattern)) return original$split(regex, limit);
    boolean isRun = regex.endsWith("+") && !regex.equals("\\+");
    if (isRun) pattern = slice(pattern, 0, pattern.length - 1);
    if (sameChars(pattern, Units.of("\\s"))) return parts(withSpaces(), Units.of(" "), isRun, limit);
    char[] literal = literalOf(pattern);
    return literal.length == 0 || isRun && literal.length > 1 ? original$split(regex, limit) : parts(units(), literal, isRun, limit);
  }

  /** Returns the only string that the pattern matches, or an empty array. */
  private static char[] literalOf(char[] pattern) {
    char[] all = {};
    for (int i = 0; i < pattern.length; i++) {
      boolean isEscaped = pattern[i] == '\\' && i + 1 < pattern.length;
      char c = pattern[isEscaped ? ++i : i];
      if (isEscaped != ".$|()[{^?*+\\".indexOf(c) >= 0 || between(c, 0xd800, 0xdfff)) return new char[0];
      all = Units.appended(all, new char[] {c});
    }
    return all;
  }

  private char[] withSpaces() {
    char[] units = units(), all = new char[most(units.length)];
    for (int i = 0; i < all.length; i++) all[i] = select(between(element(units, i), '\t', '\r'), ' ', element(units, i));
    return slice(all, 0, units.length);
  }

  /** Returns the first index from an index on that does not have the character, or the length. */
  private static int endOfRun(char[] units, int from, char c) {
    if (isKnown(from) && isKnown(units.length) && from >= 0)
      for (; from < units.length && isKnown(element(units, from)); from++) if (units[from] != c) return from;
    int below = firstBetween(units, from, 0, c - 1), above = firstBetween(units, from, c + 1, 0xffff);
    return Units.min(select(below < 0, units.length, below), select(above < 0, units.length, above));
  }

  private String[] parts(char[] units, char[] delimiter, boolean isRun, int limit) {
    int next = firstOccurrence(units, 0, delimiter);
    if (next < 0) return new String[] {self()};
    boolean dropsRun = limit == 0 && delimiter.length == 1;
    String[] all = new String[most(units.length) + 1];
    int count = 0;
    for (int begin = 0; count < all.length; next = firstOccurrence(units, begin, delimiter)) {
      if (dropsRun && endOfRun(units, begin, delimiter[0]) == units.length) break;
      boolean isLast = either(next < 0, count + 1 == limit);
      all[count++] = part(begin, select(isLast, units.length, next));
      if (!dropsRun && isLast) break;
      begin = select(isLast, units.length, isRun ? endOfRun(units, next, delimiter[0]) : next + delimiter.length);
    }
    while (count > 0 && limit == 0 && !dropsRun && all[count - 1].isEmpty()) count--;
    String[] parts = new String[count];
    for (int i = 0; i < count; i++) parts[i] = all[i];
    return parts;
  }
}
