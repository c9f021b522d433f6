// The functions of Math on numbers that no compiler folds. A float does not show the last bit, which a JVM may choose.
public class KnownNumbers {
  public static void main(String[] arguments) {
    for (double x : new double[] {0.3, -0.75, 4.5, 1e300}) {
      double[] all = {Math.sin(x), Math.cos(x), Math.tan(x), Math.asin(x), Math.acos(x), Math.atan(x), Math.atan2(x, -2), Math.log(x),
          Math.log10(x), Math.log1p(x), Math.exp(x), Math.expm1(x), Math.sinh(x), Math.cosh(x), Math.tanh(x), Math.cbrt(x), Math.pow(3, x),
          Math.scalb(x, -700), Math.ulp(x), Math.rint(x), Math.toDegrees(x), Math.nextAfter(x, 0)};
      for (double one : all) System.out.println(Float.floatToIntBits((float) one));
    }
  }
}
