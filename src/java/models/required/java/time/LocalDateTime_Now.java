// SPDX-License-Identifier: Apache-2.0
package java.time;

class LocalDateTime_Now {
  public static LocalDateTime now() { return LocalDateTime.of(LocalDate.now(), LocalTime.now()); }
}
