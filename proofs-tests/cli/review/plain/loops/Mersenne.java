// SPDX-License-Identifier: Apache-2.0
/** Trial division, which ends at the square root. */
public class Mersenne {
  private final long number = (1L << 61) - 1;

  public boolean isPrime() {
    for (long d = 2; d * d <= number; d++) {
      if (number % d == 0) return false;
    }
    return true;
  }
}
