// SPDX-License-Identifier: Apache-2.0
package java.lang;

/** A number of about 100 bits, as the sum of two doubles. The first is the nearest to it. Magnitudes stay below 2^900. */
final class MathWide {
  final double high$;
  final double low$;

  /** The exact sum. */
  MathWide(double a, double b) {
    high$ = a + b;
    double fromB = high$ - a;
    low$ = (a - (high$ - fromB)) + (b - fromB);
  }

  static MathWide of(double x) { return new MathWide(x, 0); }

  /** Returns the leading 26 bits. */
  static double head(double x) {
    double spread = x * 0x1.0000002p27;
    return spread - (spread - x);
  }

  MathWide plus(double x) {
    MathWide sum = new MathWide(high$, x);
    return new MathWide(sum.high$, sum.low$ + low$);
  }

  MathWide plus(MathWide x) { return plus(x.high$).plus(x.low$); }

  MathWide minus(MathWide x) { return plus(-x.high$).plus(-x.low$); }

  MathWide times(MathWide x) {
    double a = head(high$), b = high$ - a, c = head(x.high$), d = x.high$ - c, product = high$ * x.high$;
    return new MathWide(product, (a * c - product + a * d + b * c + b * d) + (high$ * x.low$ + low$ * x.high$));
  }

  /** The factor is a power of two, or its negative. */
  MathWide scaled(double factor) { return new MathWide(high$ * factor, low$ * factor); }

  MathWide over(MathWide x) {
    double quotient = high$ / x.high$;
    return new MathWide(quotient, distanceTo(x.times(of(quotient))) / x.high$);
  }

  MathWide root() {
    MathWide root = of(Math.sqrt(high$));
    return high$ == 0 ? root : root.plus(distanceTo(root.times(root)) / (2 * root.high$));
  }

  private double distanceTo(MathWide near) { return (high$ - near.high$) + (low$ - near.low$); }
}
