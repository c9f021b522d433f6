// SPDX-License-Identifier: Apache-2.0
package java.math;

import static java.lang.HeapsumIntrinsics.*;

/**
 * Compares a symbolic decimal of any scale with a known one. The JDK counts the digits first, which forks on each bit, and then
 * multiplies. This model scales only the known number, so the solver sees nothing but comparisons.
 */
class BigDecimal_Order {
  private static final int MOST_WORDS = 4;

  private BigInteger intVal;
  private long intCompact;
  private int scale;

  private native int original$compareMagnitude(BigDecimal_Order other);

  private int compareMagnitude(BigDecimal_Order other) {
    if (isLiteral() == other.isLiteral()) return original$compareMagnitude(other);
    if (isLiteral()) return -other.compareMagnitude(this);
    long[] mine = words();
    if (mine == null) return original$compareMagnitude(other);
    long known = Math.abs(other.intCompact), shift = (long) scale - other.scale;
    return shift >= 0 ? compareWithProduct(mine, known, shift) : compareWithQuotient(mine, known, -shift);
  }

  private boolean isLiteral() { return isKnown(intCompact) && isKnown(scale) && intCompact != BigDecimal.INFLATED && intCompact != 0; }

  private static long[] wordsOf(long magnitude, int count) {
    long[] all = new long[count];
    all[0] = magnitude & BigInteger.LONG_MASK;
    all[1] = magnitude >>> Integer.SIZE;
    return all;
  }

  /** Returns the magnitude in words of 32 bits, the lowest first; null unless it has two to four. */
  private long[] words() {
    if (intCompact != BigDecimal.INFLATED) return wordsOf(select(less(intCompact, 0), -intCompact, intCompact), 2);
    int[] magnitude = intVal.mag;
    if (!between(magnitude.length, 2, MOST_WORDS)) return null;
    long[] all = new long[magnitude.length == 2 ? 2 : magnitude.length == 3 ? 3 : MOST_WORDS];
    for (int i = 0; i < all.length; i++) all[i] = magnitude[all.length - 1 - i] & BigInteger.LONG_MASK;
    return all;
  }

  /** Compares x with known * 10^shift. */
  private static int compareWithProduct(long[] x, long known, long shift) {
    long[] product = wordsOf(known, x.length);
    int order = -1;
    for (long digits = 0, carry = 0; carry == 0; digits++) {
      order = select(isSame(shift, digits), compareWords(x, product), order);
      for (int i = 0; i < product.length; i++) {
        carry += product[i] * 10;
        product[i] = carry & BigInteger.LONG_MASK;
        carry >>>= Integer.SIZE;
      }
    }
    return order;
  }

  /** Compares x with known / 10^shift, which may have a fraction. */
  private static int compareWithQuotient(long[] x, long known, long shift) {
    int order = 0;
    boolean hasFraction = false;
    for (long digits = 1; known > 0; digits++) {
      hasFraction |= known % 10 != 0;
      known /= 10;
      int ofWhole = compareWords(x, wordsOf(known, x.length));
      order = select(less(shift, digits), order, hasFraction ? select(less(0, ofWhole), 1, -1) : ofWhole);
    }
    return order;
  }

  private static boolean isSame(long a, long b) { return both(less(a, b + 1), less(b - 1, a)); }

  private static int compareWords(long[] x, long[] y) {
    int order = 0;
    for (int i = 0; i < x.length; i++) order = select(less(x[i], y[i]), -1, select(less(y[i], x[i]), 1, order));
    return order;
  }
}
