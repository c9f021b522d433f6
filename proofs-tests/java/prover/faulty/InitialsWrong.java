// SPDX-License-Identifier: Apache-2.0
// InitialsWrong fails: a leading blank gives an empty word.
public class InitialsWrong {
  public static String of(String name) {
    if (name == null) return "";
    StringBuilder out = new StringBuilder();
    for (String word : name.split("\\s+")) {
      out.append(Character.toUpperCase(word.charAt(0))).append('.');
    }
    return out.toString();
  }
}
