// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Comparing and searching. Each result is one term. */
class String_Search extends String_Value {
  private native boolean original$contentEquals(CharSequence other);

  public boolean equals(Object other) {
    boolean isString = isA(other, (String) null);
    if (isKnown(isString) && !isString) return false;
    return both(isString, sameChars(units(), Units.of((String) select(isString, other, this))));
  }

  public boolean contentEquals(CharSequence other) {
    if (other instanceof AbstractStringBuilder_Value builder) return sameChars(units(), builder.units());
    return original$contentEquals(other);
  }

  public boolean equalsIgnoreCase(String other) {
    if (other == null) return false;
    return LetterCases.areAlike(units(), Units.of(other));
  }

  public int compareTo(String other) { return Units.compare(units(), Units.of(other)); }

  public boolean regionMatches(int offset, String other, int otherOffset, int length) {
    return regionMatches(false, offset, other, otherOffset, length);
  }

  public boolean regionMatches(boolean ignoreCase, int offset, String other, int otherOffset, int length) {
    if (!ignoreCase && Units.release() < 21) other.length();
    if (!both(both(offset >= 0, otherOffset >= 0), length <= length() - offset) || length > other.length() - otherOffset) return false;
    if (length <= 0) return true;
    char[] a = slice(units(), offset, length), b = slice(Units.of(other), otherOffset, length);
    return ignoreCase ? LetterCases.areAlike(a, b) : sameChars(a, b);
  }

  public boolean startsWith(String prefix, int offset) {
    if (prefix == null && offset < 0) return false;
    return occursAt(units(), offset, Units.of(prefix));
  }

  public int indexOf(int c) { return indexOf(c, 0); }

  public int indexOf(int c, int from) {
    if (c <= 0xffff) return firstBetween(units(), from, c, c);
    return select(c > 0x10ffff, -1, firstOccurrence(units(), from, Units.ofCodePoint(c)));
  }

  public int lastIndexOf(int c) { return lastIndexOf(c, Integer.MAX_VALUE); }

  public int lastIndexOf(int c, int from) {
    if (c <= 0xffff) return lastBetween(units(), from, c, c);
    return select(c > 0x10ffff, -1, lastOccurrence(units(), from, Units.ofCodePoint(c)));
  }

  public int indexOf(String part) { return firstOccurrence(units(), 0, Units.of(part)); }

  public int indexOf(String part, int from) { return firstOccurrence(units(), Units.min(from, length()), Units.of(part)); }

  public int lastIndexOf(String part) { return lastIndexOf(part, Integer.MAX_VALUE); }

  public int lastIndexOf(String part, int from) { return lastOccurrence(units(), from, Units.of(part)); }
}
