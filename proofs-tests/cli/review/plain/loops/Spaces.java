// SPDX-License-Identifier: Apache-2.0
public class Spaces {
  public static int words(char[] text) {
    if (text == null) return 0;
    int at = 0, words = 0;
    while (at < text.length) {
      if (text[at] == ' ') {
        at++;
      } else if (text[at] != '\u2028') {
        words++;
        while (at < text.length && text[at] != ' ' && text[at] != '\u2028') at++;
      }
    }
    return words;
  }
}
