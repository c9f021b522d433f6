// SPDX-License-Identifier: Apache-2.0
public class Initials {
  public static String of(String name) {
    if (name == null) return "";
    StringBuilder out = new StringBuilder();
    for (String word : name.split("\\s+")) {
      if (word.isEmpty()) continue;
      out.append(Character.toUpperCase(word.charAt(0))).append('.');
    }
    return out.toString();
  }
}
