// SPDX-License-Identifier: Apache-2.0
package judge;

import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.Callable;

/** Runs the calls that a report prints, which mN.Calls and jN.Calls hold. Prints N and how they end on each version. */
public final class Printed {
  private Printed() {}

  public static Object last(Callable<?> call) throws Exception { return call.call(); }

  public static Object last(Runnable call) {
    call.run();
    return "nothing";
  }

  private static String endOf(String name) throws ReflectiveOperationException {
    Fuel.refill();
    try {
      Object result = Class.forName(name).getMethod("run").invoke(null);
      return "returns " + (result != null && result.getClass().getClassLoader() != null ? "an object" : result);
    } catch (InvocationTargetException e) {
      return "throws " + e.getCause().getClass().getName();
    }
  }

  public static void main(String[] none) throws ReflectiveOperationException {
    for (String[] row : Question.rowsOfInput())
      System.out.println(row[0] + "\t" + endOf("m" + row[0] + ".Calls") + "\t" + endOf("j" + row[0] + ".Calls"));
  }
}
