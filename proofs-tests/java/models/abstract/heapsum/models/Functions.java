// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Holds the models of single static methods and of formats to the JDK, and the simple regular expressions to its compiler. */
final class Functions {
  private static final int CALLS = 400;
  private static final int REGEXES = 100_000;
  private static final int FORMATS = 30_000;
  private static final List<Class<?>> MODELS =
      List.of(CharacterFunctions.class, IntegerFunctions.class, LongFunctions.class, DoubleFunctions.class);
  private static final List<Integer> INTS = List.of(-1, 0, 1, 2, 2, 7, 10, 10, 36, 37, (int) '7', (int) 'a', (int) 'Z',
      0xdf, 0x660, 0x10400, Character.MAX_CODE_POINT + 1, Integer.MIN_VALUE, Integer.MAX_VALUE);
  private static final List<String> NUMERALS =
      Arrays.asList(null, "", "0", "-", "+1", "-2147483648", "9223372036854775807", "z", "1e3", " 1 ", "NaN");
  private static final List<Object> FORMATTED =
      Arrays.asList(null, "a", -7, Long.MIN_VALUE, 0.5f, -1e300, Double.MIN_VALUE, Double.NaN, new Nameless());

  private static final class Nameless {
    @Override
    public String toString() { return null; }
  }

  private Functions() {}

  static List<String> faults() {
    Arguments draws = new Arguments(null);
    draws.restart(1);
    List<String> faults = new ArrayList<>();
    for (Class<?> model : MODELS) {
      for (Method method : Catalog.declaredBy(model)) {
        Method real = Catalog.find(Catalog.replacedBy(model).get(0), method.getName(), method.getParameterTypes())
            .filter(found -> found.getReturnType() == method.getReturnType()).orElseThrow();
        Optional<String> fault = Optional.empty();
        for (int i = 0; i < CALLS && fault.isEmpty(); i++) fault = faultOf(real, method, argumentsOf(method, draws));
        fault.ifPresent(faults::add);
      }
    }
    for (int i = 0; i < REGEXES && faults.isEmpty(); i++) {
      String regex = draws.regex();
      if (isAccepted(regex) && !isSimple(regex)) faults.add("this regular expression is not simple: " + regex);
    }
    for (int i = 0; i < FORMATS && faults.isEmpty(); i++) faultOfFormat(draws).ifPresent(faults::add);
    return faults;
  }

  /** The JDK must not throw where the model returns. */
  private static Optional<String> faultOfFormat(Arguments draws) {
    StringBuilder format = new StringBuilder("%");
    for (int i = draws.below(4); i > 0; i--) format.append(draws.among(List.of("-", "0", ",", "5", "12", ".", ".2")));
    format.append(draws.among(List.of("s", "d", "x", "f", "n", "%", "")));
    Object[] given = {draws.among(FORMATTED)};
    Step step = new Step(0);
    step.values().add("");
    Primitives.follow(step);
    try {
      Formats.format(format.toString(), given);
      String.format(format.toString(), given);
      return Optional.empty();
    } catch (Stop refused) {
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of("the format " + format + " throws " + e);
    }
  }

  private static Object[] argumentsOf(Method method, Arguments draws) {
    return Arrays.stream(method.getParameterTypes()).map(type -> {
      if (type == String.class) return draws.among(NUMERALS);
      return type == int.class ? draws.among(INTS) : draws.of(type, method.getName());
    }).toArray();
  }

  private static Optional<String> faultOf(Method real, Method model, Object[] given) {
    Step step = new Step(0);
    String expected = outcome(real, given, step.values());
    do {
      Primitives.follow(step);
      if (expected.equals(outcome(model, given, new ArrayList<>()))) return Optional.empty();
    } while (step.choices().advance());
    return Optional.of(model + " with " + Arrays.toString(given) + " never " + expected);
  }

  /** Adds the values that a model may have to choose. */
  private static String outcome(Method method, Object[] given, List<Object> values) {
    try {
      Object result = method.invoke(null, given);
      values.add(result instanceof Double n ? (Object) Double.doubleToLongBits(n) : result);
      return "returns " + result;
    } catch (InvocationTargetException e) {
      values.add(e.getCause().getMessage());
      return "throws " + e.getCause();
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }

  private static boolean isAccepted(String regex) {
    try {
      Regexes.requireSimple(regex);
      return true;
    } catch (Stop refused) {
      return false;
    }
  }

  private static boolean isSimple(String regex) {
    try {
      return !Pattern.compile(regex).matcher("").find();
    } catch (PatternSyntaxException e) {
      return false;
    }
  }
}
