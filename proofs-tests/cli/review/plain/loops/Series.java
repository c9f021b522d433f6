// SPDX-License-Identifier: Apache-2.0
/** The terms shrink, so the loop ends after at most 10^12 iterations. */
public class Series {
  public static double pi(int digits) {
    if (digits < 1 || digits > 12) return Double.NaN;
    double precision = 1;
    for (int i = 0; i < digits; i++) precision /= 10;
    double sum = 0, sign = 1;
    for (long odd = 1; 1.0 / odd > precision; odd += 2) {
      sum += sign / odd;
      sign = -sign;
    }
    return 4 * sum;
  }
}
