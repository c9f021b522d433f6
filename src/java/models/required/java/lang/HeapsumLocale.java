// SPDX-License-Identifier: Apache-2.0
package java.lang;

/**
 * The models are English. For equiv, these methods mark the calls whose result another default locale could change.
 * They also give such a call another subject if the input says so, which shows where its result goes.
 */
final class HeapsumLocale {
  private static final int LOWER = -1, UPPER = -2, PATTERN = -3;
  private static int conversions$;

  private HeapsumLocale() {}

  /** Both versions must call this with the same set of arguments. */
  static void use(int kind, String subject) {}

  private static native boolean isEnglish();

  private static String marked(int kind, String s) {
    if (s == null) return null;
    use(kind, s);
    return isEnglish() ? s : "?";
  }

  static String lower(String s) { return marked(LOWER, s); }

  static String upper(String s) { return marked(UPPER, s); }

  static String pattern(String s) { return marked(PATTERN, s); }

  /** The arguments of a conversion are not known here, so its serial number identifies it. */
  static String format(String s) {
    int before = conversions$;
    for (int i = 0, start = -1; s != null && i < s.length(); i++) {
      char c = s.charAt(i);
      if (start < 0) {
        if (c == '%') start = i;
      } else if (c == '%' || c >= 'A') {
        if ("defgEGSCtT".indexOf(c) >= 0) use(conversions$++, s.substring(start, i + 1));
        start = -1;
      }
    }
    return conversions$ == before || isEnglish() ? s : "?";
  }
}
