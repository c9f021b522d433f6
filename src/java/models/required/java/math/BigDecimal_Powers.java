// SPDX-License-Identifier: Apache-2.0
package java.math;

/** Java 25 takes these powers from a table, which would cost each run millions of steps. */
class BigDecimal_Powers {
  private static BigInteger fiveToTwoToThe(int n) {
    BigInteger power = BigInteger.valueOf(5);
    for (int i = 0; i < n; i++) power = power.multiply(power);
    return power;
  }
}
