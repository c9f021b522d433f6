// SPDX-License-Identifier: Apache-2.0
// judges java/lang/Integer: toString toHexString parseInt
// judges java/lang/Long: toString parseLong
public class Numerals {
  // with: Integer.MIN_VALUE
  // with: -10
  // with: 0
  // with: 999999999
  public static String ofInt(int n) { return Integer.toString(n) + " " + Integer.toHexString(n) + " " + Integer.toOctalString(n); }

  // with: Long.MIN_VALUE
  // with: -9L
  // with: 1000000000000000000L
  public static String ofLong(long n) { return Long.toString(n) + " " + Long.toHexString(n); }

  // with: "-2147483648"
  // with: "2147483648"
  // with: "+2147483647"
  // with: "-"
  // with: ""
  // with: "0\u0663\uff19"
  // with: "1 "
  public static int toInt(String s) { return Integer.parseInt(s); }

  // with: "-80000000"
  // with: "-80000001"
  // with: "f\uff21"
  // with: "g"
  public static int fromHex(String s) { return Integer.parseInt(s, 16); }

  // with: "-9223372036854775808"
  // with: "9223372036854775808"
  // with: "-92233720368547758080"
  public static long toLong(String s) { return Long.parseLong(s); }
}
