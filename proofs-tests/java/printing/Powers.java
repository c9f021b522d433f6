// A concrete run prints the JVM's digits of Math.pow. For a verdict, its last bit is symbolic.
public class Powers {
  public static void main(String[] arguments) {
    for (double x : new double[] {0.0, -0.0, 1.5, -1.5, 2.5, 1e300, 5e-324, Double.NaN, Double.NEGATIVE_INFINITY, 1e15 + 0.3, 2})
      System.out.println(Math.pow(x, 3));
  }
}
