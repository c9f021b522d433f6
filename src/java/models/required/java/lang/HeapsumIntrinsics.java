// SPDX-License-Identifier: Apache-2.0
package java.lang;

/**
 * Operations that do not fork. The machine computes each call in one step (semantics/intrinsics), and induction runs the bodies.
 * No array may be null, and the ranges of slice and withTail must be within their arrays.
 */
public final class HeapsumIntrinsics {
  private HeapsumIntrinsics() {}

  /** Excludes the inputs for which the condition is false. */
  public static native void assume(boolean condition);

  public static int select(boolean condition, int a, int b) { return condition ? a : b; }
  public static char select(boolean condition, char a, char b) { return condition ? a : b; }
  public static long select(boolean condition, long a, long b) { return condition ? a : b; }
  public static boolean select(boolean condition, boolean a, boolean b) { return condition ? a : b; }
  public static String select(boolean condition, String a, String b) { return condition ? a : b; }
  public static <T> T select(boolean condition, T a, T b) { return condition ? a : b; }

  public static boolean less(int a, int b) { return a < b; }
  public static boolean less(long a, long b) { return a < b; }
  public static boolean between(int n, int least, int greatest) { return least <= n && n <= greatest; }
  public static boolean both(boolean a, boolean b) { return a && b; }
  public static boolean either(boolean a, boolean b) { return a || b; }

  /** Compares two locations. Unlike ==, it knows no pool of strings or boxes. */
  public static native boolean same(Object a, Object b);

  /** Only the declared type of the second parameter counts. */
  public static boolean isA(Object o, String type) { return o instanceof String; }
  public static boolean isA(Object o, Integer type) { return o instanceof Integer; }
  public static boolean isA(Object o, Long type) { return o instanceof Long; }
  public static boolean isA(Object o, Short type) { return o instanceof Short; }
  public static boolean isA(Object o, Byte type) { return o instanceof Byte; }
  public static boolean isA(Object o, Character type) { return o instanceof Character; }

  /** Returns true only for a literal. A model must compute the same result either way. */
  public static boolean isKnown(int n) { return false; }
  public static boolean isKnown(long n) { return false; }
  public static boolean isKnown(double n) { return false; }
  public static boolean isKnown(boolean b) { return false; }

  /** Returns at least n, and a literal if the bounds on lengths give one. A model must compute the same result for any. */
  public static int most(int n) { return n; }

  /** Outside the array the result is arbitrary. */
  static char element(char[] a, int i) { return i >= 0 && i < a.length ? a[i] : 0; }

  static char[] slice(char[] a, int from, int length) {
    char[] part = new char[length];
    for (int i = 0; i < length; i++) part[i] = element(a, from + i);
    return part;
  }

  static char[] joined(char[] head, char[] tail) { return spliced(head, head.length, tail); }

  /** Returns the head up to an index, followed by the tail. Nobody may use the head afterwards. */
  static char[] withTail(char[] head, int end, char[] tail) { return spliced(head, end, tail); }

  private static char[] spliced(char[] head, int end, char[] tail) {
    int length = end + tail.length;
    assume(length >= 0);
    char[] all = new char[length];
    for (int i = 0; i < length; i++) all[i] = i < end ? element(head, i) : element(tail, i - end);
    return all;
  }

  static boolean sameChars(char[] a, char[] b) { return a == b || a.length == b.length && mismatch(a, b) < 0; }

  /** Returns the first index of both arrays at which they differ, or -1. */
  static int mismatch(char[] a, char[] b) {
    for (int i = 0; i < a.length && i < b.length; i++) if (a[i] != b[i]) return i;
    return -1;
  }

  static boolean occursAt(char[] a, int index, char[] part) {
    if (index < 0 || index > a.length - part.length) return false;
    for (int i = 0; i < part.length; i++) if (element(a, index + i) != part[i]) return false;
    return true;
  }

  static int firstOccurrence(char[] a, int from, char[] part) {
    for (int i = from < 0 ? 0 : from; i <= a.length - part.length; i++) if (occursAt(a, i, part)) return i;
    return -1;
  }

  static int lastOccurrence(char[] a, int from, char[] part) {
    for (int i = from < a.length ? from : a.length; i >= 0; i--) if (occursAt(a, i, part)) return i;
    return -1;
  }

  static int firstBetween(char[] a, int from, int least, int greatest) {
    for (int i = from < 0 ? 0 : from; i < a.length; i++) if (between(a[i], least, greatest)) return i;
    return -1;
  }

  static int lastBetween(char[] a, int from, int least, int greatest) {
    for (int i = from < a.length ? from : a.length - 1; i >= 0; i--) if (between(a[i], least, greatest)) return i;
    return -1;
  }

  /** The table has pairs of a first key and a value, by ascending keys. The first pair also covers all lower keys. */
  static char lookUp(char[] table, int key) {
    int row = 0;
    while (row + 2 < table.length && element(table, row + 2) <= key) row += 2;
    return element(table, row + 1);
  }
}
