// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** Functions on arrays of UTF-16 units, which the models of strings and builders share. */
final class Units {
  private Units() {}

  /** Returns the version of the JDK, such as 17. */
  static native int release();

  /** Induction runs the bodies of intrinsics, so each select forks there, and a plain loop is cheaper. */
  static boolean isInduction() { return !isKnown(0); }

  /** Returns the string's own array, which nobody may change. */
  static char[] of(String s) { return ((String_Value) (Object) s).units(); }

  static char[] of(CharSequence s, int start, int end) {
    if (s instanceof String string) return slice(of(string), start, end - start);
    if (s instanceof AbstractStringBuilder_Value builder) return slice(builder.units(), start, end - start);
    char[] all = {};
    for (int i = start; i < end; i++) all = appended(all, new char[] {s.charAt(i)});
    return all;
  }

  static char[] ofCodePoint(int c) {
    boolean isPair = c > 0xffff;
    char[] pair = {select(isPair, (char) ((c >>> 10) + 0xd7c0), (char) c), (char) ((c & 0x3ff) + 0xdc00)};
    return slice(pair, 0, select(isPair, 2, 1));
  }

  /** The new string owns the array. */
  static String string(char[] units) { return (String) (Object) new String_Value(units, true); }

  /** The JDK returns the literal for most empty results. */
  static String stringOrEmpty(char[] units) {
    boolean isEmpty = units.length == 0;
    if (both(isKnown(isEmpty), !isEmpty)) return string(units);
    return select(isEmpty, "", string(units));
  }

  static char[] copy(char[] a) { return slice(a, 0, a.length); }

  /** Nobody may use the head afterwards. */
  static char[] appended(char[] head, char[] tail) { return withTail(head, head.length, tail); }

  static int min(int a, int b) { return select(a < b, a, b); }

  static int max(int a, int b) { return select(a < b, b, a); }

  static boolean isRange(int start, int end, int length) { return both(between(start, 0, end), end <= length); }

  static boolean areBelow(char[] a, int limit) { return firstBetween(a, 0, limit, 0xffff) < 0; }

  static boolean isHigh(char c) { return between(c, 0xd800, 0xdbff); }

  static boolean isLow(char c) { return between(c, 0xdc00, 0xdfff); }

  /** A surrogate pair begins at the index, which may be outside the array. */
  static boolean hasPair(char[] a, int i) {
    return both(both(i >= 0, i + 1 < a.length), both(isHigh(element(a, i)), isLow(element(a, i + 1))));
  }

  /** Returns the code point of a pair at the first index, or else the unit at the second. */
  static int codePoint(char[] a, int pair, int single) {
    return select(hasPair(a, pair), (element(a, pair) << 10) + element(a, pair + 1) - 0x35fdc00, element(a, single));
  }

  static int compare(char[] a, char[] b) {
    int i = mismatch(a, b);
    return select(i < 0, a.length - b.length, element(a, i) - element(b, i));
  }

  static boolean areKnown(char[] a) {
    if (!isKnown(a.length)) return false;
    for (char c : a) if (!isKnown(c)) return false;
    return true;
  }

  static char[] repeated(char[] a, int times) {
    char[] all = {};
    for (int i = 0; i < times; i++) all = appended(all, a);
    return all;
  }

  /** Returns n as a literal, with a fork for each value. */
  static int decided(int n) {
    if (isKnown(n)) return n;
    int most = most(n);
    for (int i = 0; i < most; i++) if (i == n) return i;
    return most;
  }

  static void copyInto(char[] from, char[] to, int offset) {
    for (int i = 0, n = decided(from.length); i < n; i++) to[offset + i] = element(from, i);
  }

  /** The JDK's own encoding, for bytecode that has no model. It forks on the coder and on the length. */
  static byte coder(char[] a) {
    if (areBelow(a, 256)) return 0;
    return 1;
  }

  static byte[] encoded(char[] a) {
    int coder = coder(a), n = decided(a.length);
    byte[] bytes = new byte[n << coder];
    for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) (element(a, i >> coder) >> 8 * (i & coder));
    return bytes;
  }

  static char[] decoded(byte[] bytes, byte coder) {
    char[] a = new char[bytes.length >> coder];
    for (int i = 0; i < a.length; i++) a[i] = (char) (coder == 0 ? bytes[i] & 0xff : bytes[2 * i] & 0xff | bytes[2 * i + 1] << 8);
    return a;
  }
}
