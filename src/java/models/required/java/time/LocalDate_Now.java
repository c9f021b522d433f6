// SPDX-License-Identifier: Apache-2.0
package java.time;

/** Symbolic fields spare the solver the divisions that lead from an instant to a date. */
class LocalDate_Now {
  public static LocalDate now() {
    return resolvePreviousValid((int) Clock_Now.reading(1970, 9999), (int) Clock_Now.reading(1, 12), (int) Clock_Now.reading(1, 31));
  }

  private static native LocalDate resolvePreviousValid(int year, int month, int day);
}
