// SPDX-License-Identifier: Apache-2.0
package java.lang;

/**
 * The results that a JVM may return for one call of a function of Math (lower/unknown/math_functions.cpp).
 * The special cases are those of Math's documentation. They come first, since a JVM confirms a defect on them.
 */
final class MathResult {
  private static final double LEAST = Double.MIN_VALUE, MOST = Double.MAX_VALUE, INFINITY = Double.POSITIVE_INFINITY, NAN = Double.NaN;
  /** The last bits of results split a path into at most so many, on which the results stay known numbers. */
  private static final int MOST_PATHS = 27;
  private static final int MOST_PINNED = 64;
  private static int otherPaths$;

  private double low$, high$, value$;
  private boolean isComputed$;
  private int ulps$;

  static MathResult sin(double x) { return x == 0 ? exactly(x) : periodic(x, 1); }

  static MathResult cos(double x) { return x == 0 ? exactly(1) : periodic(x, 1); }

  static MathResult tan(double x) { return x == 0 ? exactly(x) : periodic(x, MOST); }

  static MathResult asin(double x) { return Math.abs(x) > 1 ? exactly(NAN) : atan(x); }

  static MathResult acos(double x) { return x == 1 ? exactly(0) : !(Math.abs(x) <= 1) ? exactly(NAN) : between(LEAST, Math.PI); }

  static MathResult atan(double x) { return x == 0 || x != x ? exactly(x) : signed(x, -Math.PI / 2, Math.PI / 2); }

  static MathResult atan2(double y, double x) {
    if (y != y || x != x) return exactly(NAN);
    if (y == 0) return exactly(bits(x) >= 0 ? y : bits(y) == 0 ? Math.PI : -Math.PI);
    if (x == 0) return exactly(y > 0 ? Math.PI / 2 : -Math.PI / 2);
    return y > 0 ? between(0, Math.PI) : between(-Math.PI, 0);
  }

  static MathResult log(double x) {
    if (x == 1) return exactly(0);
    if (!(x > 0 && x <= MOST)) return exactly(x == 0 ? -INFINITY : x > 0 ? x : NAN);
    return x > 1 ? between(LEAST, 710) : between(-745, -LEAST);
  }

  /** It is n for 10^n, and monotonic. A binary search finds the greatest such power that is not above the argument. */
  static MathResult log10(double x) {
    if (!(x > 0 && x <= MOST)) return log(x);
    if (x < 1) return between(-324, -LEAST);
    if (x > 1e22) return between(22, 309);
    double power = 1, n = 0;
    if (x >= 1e16) { power = 1e16; n = 16; }
    if (x >= power * 1e8) { power *= 1e8; n += 8; }
    if (x >= power * 1e4) { power *= 1e4; n += 4; }
    if (x >= power * 1e2) { power *= 1e2; n += 2; }
    if (x >= power * 1e1) { power *= 1e1; n += 1; }
    return x == power ? exactly(n) : between(n, n + 1);
  }

  static MathResult log1p(double x) {
    return x == 0 || x > MOST ? exactly(x) : x == -1 ? exactly(-INFINITY) : !(x > -1) ? exactly(NAN) : signed(x, -38, 710);
  }

  static MathResult exp(double x) {
    if (x == 0 || !isFinite(x)) return exactly(x == 0 ? 1 : x < 0 ? 0 : x);
    if (Math.abs(x) > 709) return x > 0 ? between(1e307, INFINITY) : between(0, 1e-307);
    return x > 0 ? between(1, 1e308) : between(1e-308, 1);
  }

  static MathResult expm1(double x) { return x == 0 || !isFinite(x) ? exactly(x < 0 ? -1 : x) : signed(x, -1, INFINITY); }

  static MathResult sinh(double x) { return x == 0 || !isFinite(x) ? exactly(x) : signed(x, -INFINITY, INFINITY); }

  static MathResult cosh(double x) { return x == 0 ? exactly(1) : !isFinite(x) ? exactly(Math.abs(x)) : between(1, INFINITY); }

  static MathResult tanh(double x) { return x == 0 || x != x ? exactly(x) : !isFinite(x) ? exactly(x > 0 ? 1 : -1) : signed(x, -1, 1); }

  static MathResult cbrt(double x) { return x == 0 || !isFinite(x) ? exactly(x) : signed(x, -1e103, 1e103); }

  static MathResult pow(double x, double y) {
    if (y == 0 || y == 1 || y == 2) return exactly(y == 0 ? 1 : y == 1 ? x : x * x);
    if (x != x || y != y || Math.abs(x) == 1 && !isFinite(y)) return exactly(NAN);
    if (x == 1) return exactly(1);
    if (x > 0) return x > 1 == y > 0 ? between(1, INFINITY) : between(0, 1);
    if (bits(x) == 0) return exactly(y > 0 ? 0 : INFINITY);
    boolean isSmall = Math.abs(y) < 0x1p53;
    if (isSmall && (long) y != y) return x != 0 && isFinite(x) ? exactly(NAN) : between(0, INFINITY);
    return isSmall && ((long) y & 1) == 1 ? between(-INFINITY, 0) : between(0, INFINITY);
  }

  static boolean isKnown(double x) { return HeapsumIntrinsics.isKnown(x); }

  /** Returns x. A small integer becomes a known number, with a path for each, if the other argument of a power is known. */
  static double pinned(double x, double other) {
    if (isKnown(x) || !isKnown(other) || !(Math.abs(x) <= MOST_PINNED) || x == 0 || (int) x != x) return x;
    int n = -MOST_PINNED;
    for (int step = 2 * MOST_PINNED; step > 0; step /= 2) if (x >= n + step) n += step;
    return n;
  }

  static double pinnedBase(double x, double y) { return isKnown(y) && isWhole(y, MOST_PINNED) ? pinned(x, y) : x; }

  boolean isExact() { return isComputed$ && ulps$ == 0; }

  double value() { return value$; }

  /** Takes the computed result for x. A zero, an infinity, and a small integer for an integer, as in cbrt(27), are exact. */
  void narrow(double value, int ulps, double x) {
    isComputed$ = true;
    value$ = value;
    ulps$ = value == 0 || !isFinite(value) || !isFinite(x) || isWhole(x, 1e18) && isWhole(value, 1024) ? 0 : ulps;
  }

  /** A power of integers is exact if a double can hold it. */
  void narrowPower(double value, int ulps, double x, double y) {
    boolean fits = isWhole(value, 9e15) || Math.abs(x) == 2 || x == 10 && y > 0 && y <= 22;
    narrow(value, fits && isWhole(x, 1e18) && isWhole(y, 1e18) ? 0 : ulps, x);
  }

  /** Returns any possible result, which the input's wish selects. */
  double choose(double wish) {
    if (!isComputed$) return within(wish, low$, high$);
    long centre = bits(value$), least = centre, greatest = centre, wished = bits(wish);
    while (centre - least < ulps$ && allows(least - 1)) least--;
    while (greatest - centre < ulps$ && allows(greatest + 1)) greatest++;
    boolean isNear = HeapsumIntrinsics.both(HeapsumIntrinsics.less(least - 1, wished), HeapsumIntrinsics.less(wished, greatest + 1));
    int paths = (otherPaths$ + 1) * (int) (greatest - least + 1);
    if (paths > MOST_PATHS) return Double.longBitsToDouble(HeapsumIntrinsics.select(isNear, wished, centre));
    otherPaths$ = paths - 1;
    long chosen = centre;
    for (long one = least; one <= greatest; one++) if (one != centre && wished == one) chosen = one;
    return Double.longBitsToDouble(chosen);
  }

  private boolean allows(long bits) {
    double x = Double.longBitsToDouble(bits);
    return x != 0 && low$ <= x && x <= high$;
  }

  private static native double within(double x, double low, double high);

  private static long bits(double x) { return Double.doubleToRawLongBits(x); }

  private static boolean isFinite(double x) { return Math.abs(x) <= MOST; }

  private static boolean isWhole(double x, double limit) { return Math.abs(x) <= limit && (long) x == x; }

  private static MathResult exactly(double value) {
    MathResult result = new MathResult();
    result.isComputed$ = true;
    result.value$ = value;
    return result;
  }

  private static MathResult between(double low, double high) {
    MathResult result = new MathResult();
    result.low$ = low;
    result.high$ = high;
    return result;
  }

  private static MathResult signed(double like, double low, double high) { return like > 0 ? between(LEAST, high) : between(low, -LEAST); }

  private static MathResult periodic(double x, double limit) { return !isFinite(x) ? exactly(NAN) : between(-limit, limit); }
}
