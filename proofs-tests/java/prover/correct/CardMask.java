// SPDX-License-Identifier: Apache-2.0
public class CardMask {
  public static String of(String number) {
    if (number == null) return "";
    String digits = number.replace(" ", "");
    if (digits.length() <= 4) return digits;
    return "*".repeat(digits.length() - 4) + digits.substring(digits.length() - 4);
  }
}
