// SPDX-License-Identifier: Apache-2.0
// judges java/lang/StringBuilder: toString
// judges java/lang/StringBuffer: toString
public class Builders {
  // with: null, '\u20ac', true, -12
  public static String appended(String s, char c, boolean b, int n) {
    StringBuilder all = new StringBuilder().append(s).append(c).append(b).append(n).append((long) n).append(new char[] {c, 'x'});
    return all.append(all).append((StringBuffer) null).appendCodePoint(0x1f600).toString() + all.capacity();
  }

  // concrete only
  // with: 1.5e-7
  public static String floats(double x) { return new StringBuffer("\u20ac").append(x).append((float) x).toString() + Double.toString(x); }

  // with: ""
  public static String empty(String s) { return (new StringBuilder(s).toString() == "") + " " + (new StringBuffer(s).toString() == "") + (new StringBuilder(s).substring(0) == ""); }

  // with: "abc", 1, 2
  // with: "abc", 2, 2
  // with: "abc", 2, 1
  public static String ranges(String s, int i, int j) {
    return new StringBuffer((CharSequence) s).append(s, i, j).insert(j, s, i, j).insert(i, s.toCharArray(), i, j).append(s.toCharArray(), i, j).toString();
  }

  // with: "abc", 3
  // with: "abc", 4
  public static String inserted(String s, int i) { return new String(new StringBuilder(s).insert(i, s).insert(i, 'x').insert(i, new char[] {'y'}).insert(0, 7)); }

  // with: "a\u20accd", 1, 2
  // with: "abcd", 2, 9
  // with: "abcd", 5, 9
  public static String removed(String s, int i, int j) { return new StringBuilder(s).delete(i, j).replace(i, j, "xyz").deleteCharAt(i).substring(1); }

  // with: "abcd", 2
  // with: "ab", 4
  // with: "ab", 0
  public static String resized(String s, int n) {
    StringBuilder all = new StringBuilder(1).append(s);
    String before = all.toString();
    all.setLength(n % 8);
    all.setLength(all.length() + 1);
    all.setCharAt(n - 1, '\u20ac');
    all.trimToSize();
    all.ensureCapacity(n + 2);
    return before + all + all.capacity();
  }

  // with: "a\ud83d\ude00b"
  // with: "\ude00\ud83d\ud83d\ude01\ude02"
  public static String reversed(String s) { return new StringBuilder(s).reverse().toString(); }

  // with: "ab\ud83d\ude00b", "b", 2
  public static String read(String s, String part, int i) {
    StringBuilder all = new StringBuilder(s);
    char[] to = new char[2];
    all.getChars(i, i + 1, to, 1);
    int sum = all.codePointAt(i) + all.codePointBefore(i) + all.compareTo(new StringBuilder(part));
    return "" + all.charAt(i) + to[1] + all.indexOf(part, i) + all.lastIndexOf(part) + (char) sum;
  }
}
