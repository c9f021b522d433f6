// SPDX-License-Identifier: Apache-2.0
package java.lang;

/** The models are English. For equiv, these methods mark the calls whose result another default locale could change. */
final class HeapsumLocale {
  private static final int LOWER = -1, UPPER = -2, PATTERN = -3;
  private static int conversions$;

  private HeapsumLocale() {}

  /** Both versions must call this with the same set of arguments. */
  static void use(int kind, String subject) {}

  static String lower(String s) {
    if (s != null) use(LOWER, s);
    return s;
  }

  static String upper(String s) {
    if (s != null) use(UPPER, s);
    return s;
  }

  static String pattern(String s) {
    if (s != null) use(PATTERN, s);
    return s;
  }

  /** The arguments of a conversion are not known here, so its serial number identifies it. */
  static String format(String s) {
    for (int i = 0, start = -1; s != null && i < s.length(); i++) {
      char c = s.charAt(i);
      if (start < 0) {
        if (c == '%') start = i;
      } else if (c == '%' || c >= 'A') {
        if ("defgEGSCtT".indexOf(c) >= 0) use(conversions$++, s.substring(start, i + 1));
        start = -1;
      }
    }
    return s;
  }
}
