// SPDX-License-Identifier: Apache-2.0
// UnquoteWrong fails: one quote both starts and ends the text.
public class UnquoteWrong {
  public static String of(String text) {
    if (text == null) return "";
    String bare = text.trim();
    while (bare.startsWith("'") && bare.endsWith("'")) bare = bare.substring(1, bare.length() - 1);
    return bare;
  }
}
