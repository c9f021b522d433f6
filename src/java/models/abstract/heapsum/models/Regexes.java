// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Primitives.length;
import static heapsum.models.Primitives.refuse;
import static heapsum.models.Primitives.unit;

/**
 * Recognizes simple regular expressions: characters and classes of characters, each perhaps with +, * or ?. They are
 * well formed, never match the empty string, and need no more stack for a longer string.
 */
final class Regexes {
  private static final int LONGEST = 40;
  private static final int MALFORMED = LONGEST + 1;

  private Regexes() {}

  private static boolean isSpecial(char c) {
    return c == '.' || c == '$' || c == '|' || c == '(' || c == ')' || c == '[' || c == '{' || c == '^' || c == '?'
        || c == '*' || c == '+' || c == '\\';
  }

  private static boolean isPlain(char c) {
    return !isSpecial(c) && (c < Character.MIN_SURROGATE || c > Character.MAX_SURROGATE);
  }

  static boolean isOneUnit(String regex) { return length(regex) == 1 && isPlain(unit(regex, 0)); }

  private static boolean has(String regex, int index, char c) {
    return index < length(regex) && unit(regex, index) == c;
  }

  private static int afterEscape(String regex, int index) {
    if (index + 1 == length(regex)) return MALFORMED;
    char c = unit(regex, index + 1);
    boolean isClass = c == 's' || c == 'S' || c == 'd' || c == 'D' || c == 'w' || c == 'W';
    return isClass || isSpecial(c) || c == ']' || c == '}' || c == 't' || c == 'n' || c == 'r' ? index + 2 : MALFORMED;
  }

  private static boolean isMember(char c) {
    return c >= ' ' && c <= '~' && c != '[' && c != ']' && c != '&' && c != '-';
  }

  private static int afterMember(String regex, int index) {
    char first = unit(regex, index);
    if (first == '\\') return afterEscape(regex, index);
    if (!isMember(first)) return MALFORMED;
    if (!has(regex, index + 1, '-') || index + 2 == length(regex)) return index + 1;
    char last = unit(regex, index + 2);
    return isMember(last) && last != '\\' && first <= last ? index + 3 : MALFORMED;
  }

  private static int afterAtom(String regex, int index) {
    if (has(regex, index, '\\')) return afterEscape(regex, index);
    if (!has(regex, index, '[')) return isPlain(unit(regex, index)) ? index + 1 : MALFORMED;
    int first = has(regex, index + 1, '^') ? index + 2 : index + 1;
    int end = first;
    while (end < length(regex) && (end == first || !has(regex, end, ']'))) end = afterMember(regex, end);
    return has(regex, end, ']') ? end + 1 : MALFORMED;
  }

  static void requireSimple(String regex) {
    int index = Primitives.isLiteral(regex) && length(regex) > 0 && length(regex) <= LONGEST ? 0 : -1;
    boolean mayBeEmpty = true;
    while (index >= 0 && index < length(regex)) {
      index = afterAtom(regex, index);
      boolean isOptional = has(regex, index, '*') || has(regex, index, '?');
      if (!isOptional) mayBeEmpty = false;
      if (isOptional || has(regex, index, '+')) index++;
    }
    if (index != length(regex) || index > LONGEST || mayBeEmpty) {
      throw refuse("a regular expression that is not a simple literal");
    }
  }
}
