// SPDX-License-Identifier: Apache-2.0
public class Unquote {
  public static String of(String text) {
    if (text == null) return "";
    String bare = text.trim();
    while (bare.length() >= 2 && bare.startsWith("'") && bare.endsWith("'")) bare = bare.substring(1, bare.length() - 1);
    return bare;
  }
}
