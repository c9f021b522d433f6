// SPDX-License-Identifier: Apache-2.0
/** The terms shrink, so the loop ends, after some seconds. */
public class Leibniz {
  public double pi() {
    double sum = 0, sign = 1;
    for (long odd = 1; 1.0 / odd > 1e-10; odd += 2) {
      sum += sign / odd;
      sign = -sign;
    }
    return 4 * sum;
  }
}
