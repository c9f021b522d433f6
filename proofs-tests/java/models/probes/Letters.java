// SPDX-License-Identifier: Apache-2.0
// judges java/lang/Character: isWhitespace isDigit digit isLetter isLetterOrDigit isUpperCase isLowerCase toUpperCase toLowerCase
// judges java/lang/String: toLowerCase toUpperCase equalsIgnoreCase
public class Letters {
  // with: 'Z'
  // with: '\u00aa'
  // with: '\u0669'
  // with: '\u2007'
  // with: '\u2c2f'
  // with: '\ua7cb'
  public static String classes(char c) {
    return "" + Character.isWhitespace(c) + Character.isDigit(c) + Character.isLetter(c) + Character.isLetterOrDigit(c) + Character.isUpperCase(c)
        + Character.isLowerCase(c) + Character.toUpperCase(c) + Character.toLowerCase(c) + (char) Character.digit(c, 36);
  }

  // with: "a@Z["
  // with: "\u03a3\u0130\u00c9"
  // with: "\ud801\udc00\udc00"
  public static String lower(String s) { return s.toLowerCase(); }

  // with: "a`z{"
  // with: "\u00df\u0390\u00ff\u01c5"
  // with: "\ud801\udc28"
  public static String upper(String s) { return s.toUpperCase(); }

  // with: "Kis", "\u212a\u0131\u017f"
  // with: "@", "`"
  // with: "\u00b5\ud801\udc00", "\u039c\ud801\udc28"
  // with: "a", null
  public static boolean alike(String a, String b) { return a.equalsIgnoreCase(b); }
}
