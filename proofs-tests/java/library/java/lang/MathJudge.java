package java.lang;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Random;

/** Runs the models of Math on a JVM, and prints each result of Math and StrictMath that they exclude. */
public class MathJudge {
  private static final double[] EDGES = {0, 1, 2, 3, 0.5, 10, 27, 50, 709.5, 710.4, 745, 1e22, 0x1p53, Math.PI, Math.PI / 2, Math.PI / 4,
      0x1.6ac5b262ca1ffp849, Double.MIN_VALUE, Double.MIN_NORMAL, Double.MAX_VALUE, Double.POSITIVE_INFINITY, Double.NaN};
  private static final Random RANDOM = new Random(1);

  private MathJudge() {}

  private static double number() {
    double edge = EDGES[RANDOM.nextInt(EDGES.length)];
    double[] all = {edge, edge, Math.nextUp(edge), Math.nextDown(edge), RANDOM.nextInt(100), Double.longBitsToDouble(RANDOM.nextLong()),
        RANDOM.nextDouble(), Math.scalb(RANDOM.nextDouble(), RANDOM.nextInt(140) - 70)};
    return all[RANDOM.nextInt(all.length)] * (RANDOM.nextBoolean() ? 1 : -1);
  }

  private static Object call(Class<?> owner, String name, Object[] arguments) throws Exception {
    Class<?>[] types = new Class<?>[arguments.length];
    Arrays.fill(types, double.class);
    return owner.getDeclaredMethod(name, types).invoke(null, arguments);
  }

  private static Field field(String name) throws Exception {
    Field field = MathResult.class.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static boolean allows(String name, Object[] arguments, double actual) throws Exception {
    MathResult result = (MathResult) call(MathResult.class, name, arguments);
    if (result.isExact()) return Double.compare(result.value(), actual) == 0;
    if (!(field("low$").getDouble(result) <= actual && actual <= field("high$").getDouble(result))) return false;
    double computed = (double) call(name.matches("exp|cbrt|pow") ? StrictMath.class : MathSeries.class, name, arguments);
    if (name.equals("pow")) result.narrowPower(computed, 1, (double) arguments[0], (double) arguments[1]);
    else result.narrow(computed, name.endsWith("h") ? 3 : arguments.length, (double) arguments[0]);
    field("otherPaths$").setInt(null, RANDOM.nextInt(2) * 26);
    return Double.compare(result.choose(actual), actual) == 0;
  }

  public static void main(String[] words) throws Exception {
    for (String name : "sin cos tan asin acos atan atan2 log log10 log1p exp expm1 sinh cosh tanh cbrt pow".split(" ")) {
      for (int i = 0; i < 10_000; i++) {
        Object[] arguments = name.matches("atan2|pow") ? new Object[] {number(), number()} : new Object[] {number()};
        for (Class<?> owner : new Class<?>[] {Math.class, StrictMath.class}) {
          double actual = (double) call(owner, name, arguments);
          if (!allows(name, arguments, actual)) System.out.println(owner.getName() + "." + name + Arrays.toString(arguments) + " " + actual);
        }
      }
    }
  }
}
