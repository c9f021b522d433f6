// SPDX-License-Identifier: Apache-2.0

/** Correct claims about String.compareTo. Its queries are sums and differences of characters, under many cases. */
public class Comparisons {
  public static void opposite(String a, String b) {
    if (a != null && b != null) {
      assert a.compareTo(b) + b.compareTo(a) == 0;
    }
  }

  public static void transitive(String a, String b, String c) {
    if (a != null && b != null && c != null && a.compareTo(b) < 0 && b.compareTo(c) < 0) {
      assert a.compareTo(c) < 0;
    }
  }

  public static void consistent(String a, String b) {
    if (a != null && b != null) {
      assert (a.compareTo(b) == 0) == a.equals(b);
    }
  }

  public static void negated(String a, String b) {
    if (a != null && b != null) {
      assert a.compareTo(b) == -b.compareTo(a);
    }
  }

  public static void additive(String a, String b, String c) {
    if (a != null && b != null && c != null && a.length() == 1 && b.length() == 1 && c.length() == 1) {
      assert a.compareTo(b) + b.compareTo(c) == a.compareTo(c);
    }
  }
}
