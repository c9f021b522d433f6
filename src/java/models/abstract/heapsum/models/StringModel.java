// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.checkStringIndex;
import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.sumOfSizes;
import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Primitives.anyInt;
import static heapsum.models.Primitives.anyString;
import static heapsum.models.Primitives.anyStrings;
import static heapsum.models.Primitives.assume;
import static heapsum.models.Primitives.firstOffset;
import static heapsum.models.Primitives.lastOffset;
import static heapsum.models.Primitives.name;
import static heapsum.models.Primitives.occursAt;
import static heapsum.models.Primitives.refuse;
import static heapsum.models.Primitives.stringOf;
import static heapsum.models.Primitives.unit;
import static heapsum.models.Primitives.unitsOf;

import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

/**
 * A string is a name with a length and units. A result is any string of which some facts are assumed. Each method for
 * an instance method of String has the receiver as its first parameter.
 */
@Replaces("java.lang.String")
public final class StringModel {
  /** The JDK throws an OutOfMemoryError from a test where a string would need more bytes than an int counts. */
  static final int LONGEST_WIDE = Integer.MAX_VALUE / 2 - 1;
  static final int LONGEST_INT = "-2147483648".length();
  static final int LONGEST_LONG = "-9223372036854775808".length();
  static final int LONGEST_DOUBLE = 26;

  // These become the constructors of String.

  private StringModel() { become(this, ""); }

  private StringModel(String other) { become(this, nonNull(other)); }

  private StringModel(char[] units) { become(this, valueOf(units)); }

  private StringModel(char[] units, int offset, int count) { become(this, valueOf(units, offset, count)); }

  static void become(Object string, String content) { assume(name(string) == name(content)); }

  static String anyOfLength(int least, int greatest) {
    String result = anyString();
    assume(least <= length(result) && length(result) <= greatest);
    return result;
  }

  public static int length(String self) { return Primitives.length(self); }

  public static boolean isEmpty(String self) { return length(self) == 0; }

  public static char charAt(String self, int index) {
    checkStringIndex(index >= 0 && index < length(self));
    return unit(self, index);
  }

  public static char[] toCharArray(String self) { return unitsOf(self); }

  public static void getChars(String self, int begin, int end, char[] to, int offset) {
    checkStringIndex(begin >= 0 && begin <= end && end <= length(self));
    int room = nonNull(to).length;
    checkStringIndex(offset >= 0 && offset <= room - (end - begin));
    for (int i = 0; i < end - begin; i++) to[offset + i] = unit(self, begin + i);
  }

  public static int codePointAt(String self, int index) {
    char first = charAt(self, index);
    if (!Character.isHighSurrogate(first) || index + 1 == length(self)) return first;
    char second = unit(self, index + 1);
    return Character.isLowSurrogate(second) ? Character.toCodePoint(first, second) : first;
  }

  public static String toString(String self) { return self; }

  public static boolean equals(String self, Object other) {
    return other instanceof String && name(self) == name(other);
  }

  /** The exact codes of literals make the tables of Map.of and Set.of known. */
  public static int hashCode(String self) {
    if (!Primitives.isLiteral(self)) return anyInt(Integer.MIN_VALUE, Integer.MAX_VALUE);
    int hash = 0;
    for (int i = 0; i < length(self); i++) hash = 31 * hash + unit(self, i);
    return hash;
  }

  public static int compareTo(String self, String other) {
    if (equals(self, nonNull(other))) return 0;
    int order = anyInt(Integer.MIN_VALUE + 1, Integer.MAX_VALUE);
    assume(order != 0);
    return order;
  }

  public static boolean equalsIgnoreCase(String self, String other) {
    if (other == null || length(other) != length(self)) return false;
    return equals(self, other) || Primitives.anyBoolean();
  }

  public static int compareToIgnoreCase(String self, String other) {
    return equals(self, nonNull(other)) ? 0 : anyInt(Integer.MIN_VALUE + 1, Integer.MAX_VALUE);
  }

  public static boolean regionMatches(String self, int offset, String other, int otherOffset, int count) {
    return regionMatches(self, false, offset, other, otherOffset, count);
  }

  /** The JDK may look at the other string before or after it tests the offsets. */
  public static boolean regionMatches(String self, boolean ignoresCase, int offset, String other, int otherOffset,
      int count) {
    if (other == null && Primitives.anyBoolean()) nonNull(other);
    if (offset < 0 || otherOffset < 0 || offset > (long) length(self) - count) return false;
    return otherOffset <= (long) length(nonNull(other)) - count && Primitives.anyBoolean();
  }

  // Searches.

  /** States what follows from an occurrence, for a prover that leaves the searches uninterpreted. */
  private static void assumeOccurrence(String self, String part, int offset) {
    assume(offset >= 0 && offset <= length(self) - length(part));
    assume(isEmpty(part) || unit(self, offset) == unit(part, 0));
  }

  public static boolean startsWith(String self, String prefix) { return startsWith(self, prefix, 0); }

  public static boolean startsWith(String self, String prefix, int offset) {
    if (offset < 0 || !occursAt(self, nonNull(prefix), offset)) return false;
    assumeOccurrence(self, prefix, offset);
    return true;
  }

  public static boolean endsWith(String self, String suffix) {
    return startsWith(self, suffix, length(self) - length(nonNull(suffix)));
  }

  public static boolean contains(String self, CharSequence part) {
    return indexOf(self, nonNull(part).toString()) >= 0;
  }

  public static int indexOf(String self, String part) { return indexOf(self, part, 0); }

  public static int indexOf(String self, String part, int from) {
    int start = Math.max(0, Math.min(from, length(self)));
    int offset = firstOffset(self, nonNull(part), start);
    assume(offset == -1 || offset >= start);
    if (offset >= 0) assumeOccurrence(self, part, offset);
    assume(occursAt(self, part, start) == (offset == start));
    return offset;
  }

  public static int lastIndexOf(String self, String part) { return lastIndexOf(self, part, length(self)); }

  public static int lastIndexOf(String self, String part, int from) {
    int offset = lastOffset(self, nonNull(part), from);
    assume(offset == -1 || offset >= 0 && offset <= from);
    if (offset >= 0) assumeOccurrence(self, part, offset);
    if (from >= length(self)) assume((offset >= 0) == (indexOf(self, part) >= 0));
    return offset;
  }

  private static String ofCodePoint(int codePoint) {
    if (codePoint != (char) codePoint) throw refuse("a code point that is not a char");
    return stringOf((char) codePoint);
  }

  public static int indexOf(String self, int codePoint) { return indexOf(self, ofCodePoint(codePoint)); }

  public static int indexOf(String self, int codePoint, int from) {
    return indexOf(self, ofCodePoint(codePoint), from);
  }

  public static int lastIndexOf(String self, int codePoint) { return lastIndexOf(self, ofCodePoint(codePoint)); }

  public static int lastIndexOf(String self, int codePoint, int from) {
    return lastIndexOf(self, ofCodePoint(codePoint), from);
  }

  // Parts.

  public static String substring(String self, int begin) { return substring(self, begin, length(self)); }

  public static String substring(String self, int begin, int end) {
    checkStringIndex(begin >= 0 && begin <= end && end <= length(self));
    if (end - begin == length(self)) return self;
    String part = anyOfLength(end - begin, end - begin);
    assume(begin == end || unit(part, 0) == unit(self, begin));
    return part;
  }

  public static CharSequence subSequence(String self, int begin, int end) { return substring(self, begin, end); }

  public static String trim(String self) {
    String result = anyOfLength(0, length(self));
    assume(isEmpty(result) ? isEmpty(self) || unit(self, 0) <= ' ' : unit(result, 0) > ' ');
    return result;
  }

  public static String strip(String self) { return anyOfLength(0, length(self)); }

  public static String stripLeading(String self) { return strip(self); }

  public static String stripTrailing(String self) { return strip(self); }

  public static boolean isBlank(String self) { return isEmpty(self) || Primitives.anyBoolean(); }

  // Regular expressions.

  public static String[] split(String self, String regex) {
    boolean isOneUnit = Regexes.isOneUnit(nonNull(regex));
    if (!isOneUnit) Regexes.requireSimple(regex);
    String[] parts = anyStrings();
    assume(parts.length <= Math.max(1, length(self)));
    if (isOneUnit && indexOf(self, regex) < 0) assume(parts.length == 1 && equals(self, parts[0]));
    if (isOneUnit && !startsWith(self, regex)) assume(parts.length > 0);
    return parts;
  }

  public static String[] split(String self, String regex, int limit) {
    if (limit == 0) return split(self, regex);
    boolean isOneUnit = Regexes.isOneUnit(nonNull(regex));
    if (!isOneUnit) Regexes.requireSimple(regex);
    String[] parts = anyStrings();
    assume(parts.length > 0 && parts.length - 1 <= length(self) && (limit < 0 || parts.length <= limit));
    if (isOneUnit && limit != 1) assume(parts.length > 1 == indexOf(self, regex) >= 0);
    return parts;
  }

  public static boolean matches(String self, String regex) {
    Regexes.requireSimple(nonNull(regex));
    return !isEmpty(self) && Primitives.anyBoolean();
  }

  public static String replaceAll(String self, String regex, String replacement) {
    Regexes.requireSimple(nonNull(regex));
    if (replacement == null || !isEmpty(replacement) && !Regexes.isOneUnit(replacement)) {
      throw refuse("a replacement other than one plain character or none");
    }
    return anyOfLength(0, length(self));
  }

  // Other strings.

  public static String concat(String self, String tail) {
    int length = sumOfSizes(length(self), length(nonNull(tail)));
    return anyOfLength(length, length);
  }

  public static String join(CharSequence delimiter, CharSequence... parts) {
    StringJoinerModel all = new StringJoinerModel(nonNull(delimiter));
    for (CharSequence part : nonNull(parts)) all.add(part);
    return all.toString();
  }

  public static String join(CharSequence delimiter, Iterable<? extends CharSequence> parts) {
    StringJoinerModel all = new StringJoinerModel(nonNull(delimiter));
    for (CharSequence part : nonNull(parts)) all.add(part);
    return all.toString();
  }

  public static String repeat(String self, int count) {
    if (count < 0) throw new IllegalArgumentException(anyString());
    boolean isOneByte = length(self) == 1 && unit(self, 0) <= 0xff;
    long length = (long) length(self) * count;
    if (length > LONGEST_WIDE && !isOneByte) throw refuse("a repetition that may be too long for a string");
    return anyOfLength((int) length, (int) length);
  }

  public static String replace(String self, char old, char replacement) {
    return anyOfLength(length(self), length(self));
  }

  public static String replace(String self, CharSequence target, CharSequence replacement) {
    String old = nonNull(target).toString();
    String by = nonNull(replacement).toString();
    if (length(nonNull(by)) <= length(nonNull(old))) return anyOfLength(0, length(self));
    long longest = (length(self) + 1L) * (length(by) + 1L);
    if (longest > LONGEST_WIDE) throw refuse("a replacement that may be too long for a string");
    return anyOfLength(length(self), (int) longest);
  }

  /** A change of case can lengthen a string, and in Turkish or Lithuanian shorten it. */
  private static String inOtherCase(String self) { return isEmpty(self) ? self : anyOfLength(1, Integer.MAX_VALUE); }

  public static String toLowerCase(String self) { return inOtherCase(self); }

  public static String toUpperCase(String self) { return inOtherCase(self); }

  public static String toLowerCase(String self, Locale locale) {
    nonNull(locale);
    return inOtherCase(self);
  }

  public static String toUpperCase(String self, Locale locale) {
    nonNull(locale);
    return inOtherCase(self);
  }

  public static String valueOf(Object o) { return o == null ? "null" : o.toString(); }

  public static String valueOf(boolean b) { return b ? "true" : "false"; }

  public static String valueOf(char c) {
    String result = anyOfLength(1, 1);
    assume(equals(result, stringOf(c)));
    return result;
  }

  public static String valueOf(int n) { return anyOfLength(1, LONGEST_INT); }

  public static String valueOf(long n) { return anyOfLength(1, LONGEST_LONG); }

  public static String valueOf(float n) { return anyOfLength(1, LONGEST_DOUBLE); }

  public static String valueOf(double n) { return anyOfLength(1, LONGEST_DOUBLE); }

  public static String valueOf(char[] units) { return anyOfLength(nonNull(units).length, units.length); }

  public static String valueOf(char[] units, int offset, int count) {
    int length = nonNull(units).length;
    checkStringIndex(offset >= 0 && count >= 0 && offset <= length - count);
    return anyOfLength(count, count);
  }

  public static String format(String format, Object... arguments) { return Formats.format(format, arguments); }

  public static IntStream chars(String self) { return StreamSupport.intStream(new Units(self), false); }

  public static IntStream codePoints(String self) { throw unmodelled(); }
}
