// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.MathWide.of;

/**
 * The functions that are native in Java 17, by power series with an error of little more than half an ulp.
 * The arguments are known numbers, for which MathResult has no exact result.
 */
final class MathSeries {
  private static final int SINE = 0, COSINE = 1, EXPONENTIAL = 2, AREA = 3;
  private static final int TERMS = 16, WIDE_TERMS = 4;
  /** Below this, a function that starts like x is x. */
  private static final double TINY = 0x1p-60;

  private MathSeries() {}

  static double sin(double x) { return sine(reduced(x), 0).high$; }

  static double cos(double x) { return sine(reduced(x), 1).high$; }

  static double tan(double x) {
    Angle angle = reduced(x);
    return sine(angle, 0).over(sine(angle, 1)).high$;
  }

  static double asin(double x) { return signed(angle(of(Math.abs(x)), leg(x)).high$, x); }

  static double acos(double x) { return angle(leg(x), of(x)).high$; }

  static double atan(double x) { return atan2(x, 1); }

  static double atan2(double y, double x) {
    double up = Math.abs(y), across = Math.abs(x);
    if (up == across) return signed(angle(of(1), of(signed(1, x))).high$, y);
    if (up / across < TINY) return signed(x > 0 ? up / across : Math.PI, y);
    if (across / up < TINY) return signed(Math.PI / 2, y);
    double scale = up > 1 ? 0x1p-500 : 0x1p500;
    return signed(angle(of(up * scale), of(x * scale)).high$, y);
  }

  static double log(double x) { return logarithm(of(x)).high$; }

  static double log10(double x) { return logarithm(of(x)).over(logarithm(of(10))).high$; }

  static double log1p(double x) { return Math.abs(x) < TINY ? x : logarithm(new MathWide(x, 1)).high$; }

  static double expm1(double x) { return x < -50 ? -1 : x > 50 ? large(x, 1) : growth(x).high$; }

  static double sinh(double x) {
    if (Math.abs(x) > 50) return signed(large(Math.abs(x), 0.5), x);
    return growth(x).minus(growth(-x)).high$ / 2;
  }

  static double cosh(double x) { return Math.abs(x) > 50 ? large(Math.abs(x), 0.5) : growth(x).plus(growth(-x)).plus(2).high$ / 2; }

  static double tanh(double x) {
    if (Math.abs(x) > 25) return signed(1, x);
    MathWide grown = growth(2 * x);
    return grown.over(grown.plus(2)).high$;
  }

  private static double signed(double magnitude, double like) { return like < 0 ? -magnitude : magnitude; }

  private static double twoTo(int n) { return Double.longBitsToDouble((n + 1023L) << 52); }

  private static int exponent(double positive) { return (int) (Double.doubleToRawLongBits(positive) >> 52) - 1023; }

  private static long nearest(double x) { return (long) (x + signed(0.5, x)); }

  private static MathWide halfPi() { return new MathWide(Math.PI / 2, 6.123233995736766e-17); }

  private static MathWide logOfTwo() { return new MathWide(0.6931471805599453, 2.3190468138462996e-17); }

  /** Returns sin(r) / r or cos(r) for z = -r^2, expm1(z) / z, or artanh(r) / r for z = r^2. Late terms need only a double. */
  private static MathWide series(int kind, MathWide z) {
    double tail = 1;
    for (int n = TERMS; n > WIDE_TERMS; n--) tail = 1 + tail * z.high$ * numerator(kind, n) / denominator(kind, n);
    MathWide sum = of(tail);
    for (int n = WIDE_TERMS; n > 0; n--) sum = sum.times(z).times(of(numerator(kind, n))).over(of(denominator(kind, n))).plus(1);
    return sum;
  }

  /** The ratio of coefficient n to coefficient n - 1 is numerator / denominator. */
  private static int numerator(int kind, int n) { return kind == AREA ? 2 * n - 1 : 1; }

  private static int denominator(int kind, int n) {
    return kind == AREA ? 2 * n + 1 : kind == EXPONENTIAL ? n + 1 : 2 * n * (kind == SINE ? 2 * n + 1 : 2 * n - 1);
  }

  /** A number of right angles, and a rest of at most half of one. */
  private static final class Angle {
    long quarters$;
    MathWide rest$;
  }

  /** Multiplies by 2 / pi digit by digit, and takes the integer part out at each step. All products are exact. */
  private static Angle reduced(double x) {
    Angle angle = new Angle();
    angle.rest$ = of(x);
    if (Math.abs(x) <= Math.PI / 4) return angle;
    int[] digits = {
      0xa2f983, 0x6e4e44, 0x1529fc, 0x2757d1, 0xf534dd, 0xc0db62, 0x95993c, 0x439041, 0xfe5163, 0xabdebb,
      0xc561b7, 0x246e3a, 0x424dd2, 0xe00649, 0x2eea09, 0xd1921c, 0xfe1deb, 0x1cb129, 0xa73ee8, 0x8235f5,
      0x2ebb44, 0x84e99c, 0x7026b4, 0x5f7e41, 0x3991d6, 0x398353, 0x39f49c, 0x845f8b, 0xbdf928, 0x3b1ff8,
      0x97ffde, 0x05980f, 0xef2f11, 0x8b5a0a, 0x6d1f6d, 0x367ecf, 0x27cb09, 0xb74f46, 0x3f669e, 0x5fea2d,
      0x7527ba, 0xc7ebe5, 0xf17b3d, 0x0739f7, 0x8a5292, 0xea6bfb, 0x5fb11f, 0x8d5d08, 0x560330, 0x46fc7b};
    // Earlier digits give multiples of four.
    int first = Math.max(0, (exponent(Math.abs(x)) - 54) / 24);
    double shifted = x * twoTo(-24 * first);
    MathWide fraction = of(0);
    for (int i = first; i < first + 9; i++) {
      shifted *= 0x1p-24;
      double head = MathWide.head(shifted);
      fraction = fraction.plus(head * digits[i] % 4).plus((shifted - head) * digits[i] % 4);
      long whole = nearest(fraction.high$);
      angle.quarters$ += whole;
      fraction = fraction.plus(-whole);
    }
    angle.rest$ = fraction.times(halfPi());
    return angle;
  }

  private static MathWide sine(Angle angle, int moreQuarters) {
    long quarters = angle.quarters$ + moreQuarters;
    MathWide r = angle.rest$, z = r.times(r).scaled(-1);
    return ((quarters & 1) == 0 ? series(SINE, z).times(r) : series(COSINE, z)).scaled(1 - (quarters & 2));
  }

  /** Returns sqrt(1 - x^2). */
  private static MathWide leg(double x) { return new MathWide(1, -x).times(new MathWide(1, x)).root(); }

  /** Returns the angle of a point whose y is not negative. */
  private static MathWide angle(MathWide y, MathWide x) {
    if (x.high$ < 0) return halfPi().scaled(2).minus(acute(y, x.scaled(-1)));
    return acute(y, x);
  }

  private static MathWide acute(MathWide y, MathWide x) {
    return y.high$ > x.high$ ? halfPi().minus(arctangent(x.over(y))) : arctangent(y.over(x));
  }

  /** Halves the angle twice, so that the series is short. */
  private static MathWide arctangent(MathWide t) {
    if (t.high$ < TINY) return t;
    for (int i = 0; i < 2; i++) t = t.over(t.times(t).plus(1).root().plus(1));
    return series(AREA, t.times(t).scaled(-1)).times(t).scaled(4);
  }

  private static MathWide logarithm(MathWide x) {
    int shift = x.high$ < 1 ? -64 : 64;
    MathWide normal = x.scaled(twoTo(-shift));
    int n = exponent(normal.high$ * Math.sqrt(2));
    MathWide m = normal.scaled(twoTo(-n)), s = m.plus(-1).over(m.plus(1));
    return series(AREA, s.times(s)).times(s).scaled(2).plus(logOfTwo().times(of(n + shift)));
  }

  /** Returns e^x - 1 for |x| <= 400. */
  private static MathWide growth(double x) {
    int n = (int) nearest(x / logOfTwo().high$);
    MathWide r = of(x).minus(logOfTwo().times(of(n)));
    return series(EXPONENTIAL, r).times(r).scaled(twoTo(n)).plus(new MathWide(twoTo(n), -1));
  }

  /** Returns factor * e^x, which may be near an overflow. */
  private static double large(double x, double factor) {
    if (x > 800) return Double.POSITIVE_INFINITY;
    MathWide root = growth(x / 2).plus(1).scaled(0x1p-200);
    return root.times(root).high$ * (factor * 0x1p400);
  }
}
