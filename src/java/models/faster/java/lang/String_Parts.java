// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Cutting, joining and replacing. Where the JDK returns the receiver or the empty literal, the result is a guarded set. */
class String_Parts extends String_Value {
  private native String original$repeat(int count);
  private native String original$replace(CharSequence target, CharSequence replacement);

  final String part(int begin, int end) {
    char[] units = units();
    return select(both(begin == 0, end == units.length), self(), Units.stringOrEmpty(slice(units, begin, end - begin)));
  }

  public String substring(int begin, int end) {
    int length = length();
    if (!Units.isRange(begin, end, length)) checkBoundsBeginEnd(begin, end, length);
    return part(begin, end);
  }

  public String trim() {
    char[] units = units();
    int end = lastBetween(units, Integer.MAX_VALUE, ' ' + 1, 0xffff) + 1;
    return part(Units.min(Units.max(firstBetween(units, 0, ' ' + 1, 0xffff), 0), end), end);
  }

  /** Returns 1 for each unit that is white space, and 0 for the others. Between two known others, all are 0. */
  private char[] blanks() {
    char[] units = units(), marks = new char[most(units.length)];
    int first = 0;
    while (first < marks.length && mayBeBlank(units, first, marks)) first++;
    for (int i = marks.length - 1; i > first; i--) if (!mayBeBlank(units, i, marks)) break;
    return slice(marks, 0, units.length);
  }

  private static boolean mayBeBlank(char[] units, int i, char[] marks) {
    boolean isBlank = Character.isWhitespace(element(units, i));
    marks[i] = (char) select(isBlank, 1, 0);
    return !isKnown(units.length) || !isKnown(isBlank) || isBlank;
  }

  public boolean isBlank() { return firstBetween(blanks(), 0, 0, 0) < 0; }

  public String strip() {
    char[] blanks = blanks();
    int end = lastBetween(blanks, Integer.MAX_VALUE, 0, 0) + 1;
    return select(end == 0, "", part(Units.min(Units.max(firstBetween(blanks, 0, 0, 0), 0), end), end));
  }

  public String stripLeading() {
    int begin = firstBetween(blanks(), 0, 0, 0);
    return part(select(begin < 0, length(), begin), length());
  }

  public String stripTrailing() { return part(0, lastBetween(blanks(), Integer.MAX_VALUE, 0, 0) + 1); }

  public String concat(String other) {
    char[] tail = Units.of(other);
    return select(tail.length == 0, self(), Units.string(joined(units(), tail)));
  }

  static String join(String prefix, String suffix, String delimiter, String[] elements, int size) {
    char[] all = Units.copy(Units.of(prefix));
    for (int i = 0; i < size; i++) {
      if (i > 0) all = Units.appended(all, Units.of(delimiter));
      all = Units.appended(all, Units.of(elements[i]));
    }
    return Units.string(joined(all, Units.of(suffix)));
  }

  public String repeat(int count) {
    if (count < 0 || count > 0xffff) return original$repeat(count);
    return count == 1 ? self() : Units.stringOrEmpty(Units.repeated(units(), count));
  }

  public String replace(char old, char replacement) {
    char[] units = units(), all = new char[most(units.length)];
    for (int i = 0; i < all.length; i++) {
      char c = element(units, i);
      all[i] = select(c == old, replacement, c);
    }
    return select(either(old == replacement, firstBetween(units, 0, old, old) < 0), self(), Units.string(slice(all, 0, units.length)));
  }

  public String replace(CharSequence target, CharSequence replacement) {
    String from = target.toString(), to = replacement.toString();
    char[] units = units(), old = Units.of(from), by = Units.of(to);
    if (old.length == 0) return original$replace(from, to);
    if (both(old.length == 1, by.length == 1)) return replace(old[0], by[0]);
    return select(firstOccurrence(units, 0, old) < 0, self(), Units.stringOrEmpty(replaced(units, old, by)));
  }

  /** Known occurrences are replaced one by one. From there on, each index appends its unit, the replacement, or nothing. */
  private static char[] replaced(char[] units, char[] old, char[] by) {
    char[] all = {};
    int done = 0;
    for (int next; isKnown(old.length) && isKnown(next = firstOccurrence(units, done, old)); done = next + old.length) {
      if (next < 0) return joined(all, slice(units, done, units.length - done));
      all = Units.appended(Units.appended(all, slice(units, done, next - done)), by);
    }
    for (int i = done, n = most(units.length); i < n; i++) {
      boolean isOpen = both(done <= i, i < units.length), isHit = both(isOpen, occursAt(units, i, old));
      char[] piece = joined(new char[] {element(units, i)}, by);
      all = Units.appended(all, slice(piece, select(isHit, 1, 0), select(isHit, by.length, select(isOpen, 1, 0))));
      done = select(isHit, i + old.length, done);
    }
    return all;
  }

  public String toLowerCase() { return changed(LetterCases.lower(self())); }

  public String toUpperCase() { return changed(LetterCases.upper(self())); }

  private String changed(char[] units) { return select(sameChars(units(), units), self(), Units.string(units)); }
}
