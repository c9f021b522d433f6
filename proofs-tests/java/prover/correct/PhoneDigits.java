// SPDX-License-Identifier: Apache-2.0
public class PhoneDigits {
  public static String of(String phone) {
    if (phone == null) return "";
    String digits = phone.replaceAll("[^0-9]", "");
    return digits.startsWith("00") ? "+" + digits.substring(2) : digits;
  }
}
