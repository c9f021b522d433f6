// SPDX-License-Identifier: Apache-2.0
// judges java/lang/String: <init> valueOf length isEmpty charAt codePointAt codePointBefore codePointCount toCharArray getChars chars
// judges java/lang/String: hashCode equals contentEquals compareTo regionMatches startsWith indexOf lastIndexOf substring trim
// judges java/lang/String: isBlank strip stripLeading stripTrailing concat join repeat replace split
// judges java/util/StringJoiner: add length
public class Strings {
  /** Tells the receiver and the empty literal from a new string. */
  private static String kind(String result, String receiver) { return (result == receiver ? "=" : result == "" ? "e" : "n") + result; }

  // with: "a\u20acb", 1, 2
  // with: "ab", 1, 2
  public static String constructed(String s, int from, int n) { return new String() + new String(s) + new String(s.toCharArray()) + new String(s.toCharArray(), from, n); }

  // with: 0x1f600, 'x'
  public static String byBytecode(int c, char d) { return new String(new int[] {c, 65}, 0, 2) + String.valueOf(d) + new String(new byte[] {66}); }

  // with: "ab", 1
  // with: "ab", 2
  // with: "\u20ac", -1
  public static String character(String s, int i) {
    try {
      return s.isEmpty() + " " + s.charAt(i) + s.length();
    } catch (StringIndexOutOfBoundsException e) {
      return e.getMessage();
    }
  }

  // with: "\ud83d\ude00\ud83d\ude01", 2
  // with: "\ud83d\ude00\ud83d", 1
  // with: "a", 0
  public static int codePoints(String s, int i) { return s.codePointAt(i) * 8 + s.codePointBefore(i) * 3 + s.codePointCount(i, s.length()); }

  // with: "a\u0100c", 1, 2
  // with: "abc", 0, 2
  public static String copied(String s, int from, int offset) {
    char[] to = {'.', '.', '.', '.'};
    s.getChars(from, s.length(), to, offset);
    return new String(to);
  }

  // with: "ab\uffff"
  public static int hashed(String s) { return s.hashCode() + s.chars().sum(); }

  // with: "ab", "ab"
  // with: "ab", "a\u0162"
  // with: "ab", "abc"
  public static String compared(String a, String b) { return a.equals(b) + " " + a.equals(1) + a.compareTo(b) + a.contentEquals(new StringBuilder(b)); }

  // with: "Aa"
  // with: "BB"
  // with: "C#"
  // with: ""
  // with: null
  public static int switched(String s) { return switch (s) { case "Aa" -> 1; case "BB" -> 2; case "" -> 3; default -> 4; }; }

  // with: "abcd", 1, "xbc", 1, 2
  // with: "abcd", 5, "x", 2, -1
  // with: "abcd", 3, "de", 0, 2
  // with: "abcd", -1, null, 0, 2
  public static boolean region(String a, int i, String b, int j, int n) { return a.regionMatches(i, b, j, n); }

  // with: "ababa", "aba", 2
  // with: "ab", "", 7
  // with: "ab", "", -1
  // with: "ab", "abc", 0
  public static String found(String s, String part, int from) {
    return "" + s.indexOf(part) + s.indexOf(part, from) + s.lastIndexOf(part) + s.lastIndexOf(part, from) + s.startsWith(part, from) + s.endsWith(part);
  }

  // with: "abab", 98, 2
  // with: "a\ud83d\ude00", 0x1f600, 1
  // with: "a\ud83d\ude00", 0xde00, 9
  // with: "\uffff", -1, 0
  public static String foundCharacter(String s, int c, int from) { return "" + s.indexOf(c) + s.indexOf(c, from) + s.lastIndexOf(c) + s.lastIndexOf(c, from); }

  // with: "abc", 0, 3
  // with: "abc", 1, 1
  // with: "a\u20acc", 1, 3
  // with: "abc", 2, 1
  public static String cut(String s, int begin, int end) { return kind((s = new String(s)).substring(begin, end), s); }

  // with: "\t a\u2003"
  // with: "  "
  // with: ""
  // with: "\u00a0a\0"
  public static String trimmed(String s) {
    s = new String(s);
    return kind(s.trim(), s) + kind(s.strip(), s) + kind(s.stripLeading(), s) + kind(s.stripTrailing(), s) + s.isBlank();
  }

  // with: "a", "", 1
  // with: "", "\u20ac", 2
  // with: "ab", "c", 3
  // with: "ab", "c", -1
  public static String joined(String a, String b, int n) { return kind((a = new String(a)).concat(b), a) + String.join(b, a, null) + kind(a.repeat(n % 4), a); }

  // with: "aaab", "aa", "xyz"
  // with: "abab", "ab", ""
  // with: "abab", "b", "\u20ac"
  // with: "ab", "b", "b"
  // with: "ab", "", "-"
  public static String replaced(String s, String old, String by) { return kind((s = new String(s)).replace(old, by), s); }

  // with: "ab", ""
  public static int byJoiner(String a, String b) { return new java.util.StringJoiner(", ", "[", "]").add(a).add(b).length(); }

  private static String shown(String[] parts) { return parts.length + String.join("/", parts); }

  // with: ",a,,b,,", 0
  // with: ",a,,b,,", -1
  // with: ",a,,b,,", 3
  // with: ",,", 0
  // with: "", 0
  // with: "a,", 1
  public static String atCommas(String s, int limit) { return shown(s.split(",", limit)) + shown(s.split(",+", limit)) + shown(s.split(",,", limit)); }

  // with: " a\t b. "
  public static String atOthers(String s) { return shown(s.split("\\s+")) + shown(s.split("\\s")) + shown(s.split("\\.")); }
}
