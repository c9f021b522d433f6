// SPDX-License-Identifier: Apache-2.0
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Compares a method of a container with a collection of the JDK, by a sentence of heapsum. The README has the inputs. */
public final class ContentsJudge<C> {
  /** A later ruling outweighs an earlier one, so CORRUPTS means that no call fails or breaks the invariant. */
  private enum Ruling { HOLDS, CORRUPTS, FAILS, UNREADABLE }

  private record Judgement(Ruling ruling, String detail) {}

  private static final int FUEL = 2000;
  private final Statement<C> statement;
  private final Method checker, method;

  private ContentsJudge(Statement<C> statement, Class<?> mutant, String entry) throws NoSuchMethodException {
    this.statement = statement;
    method = Stream.of(mutant.getMethods()).filter(m -> m.getName().equals(entry)).findFirst().orElseThrow();
    checker = mutant.getDeclaredMethod("valid");
    checker.setAccessible(true);
  }

  /** Takes a seed. Reads lines with a subject, its mutant, a method and a sentence, and prints a ruling and its detail for each. */
  public static void main(String[] words) throws ReflectiveOperationException {
    long seed = Long.parseLong(words[0]);
    Map<Class<?>, List<Inputs.State>> states = new HashMap<>();
    for (String line : new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().toList()) {
      String[] cells = line.split("\t");
      Class<?> subject = Class.forName(cells[0]), mutant = Class.forName(cells[1]);
      if (!states.containsKey(subject)) states.put(subject, new Inputs(seed).statesOf(subject));
      Judgement judgement;
      try {
        judgement = new ContentsJudge<>(Statement.read(cells[3]), mutant, cells[2])
            .onAll(states.get(subject), new Fields(subject, mutant), new Inputs(seed + 1));
      } catch (Phrases.Unreadable e) {
        judgement = new Judgement(Ruling.UNREADABLE, e.getMessage());
      }
      System.out.println(judgement.ruling.name().toLowerCase(Locale.ROOT) + "\t" + judgement.detail);
    }
  }

  private Judgement onAll(List<Inputs.State> states, Fields copier, Inputs inputs) throws ReflectiveOperationException {
    Judgement first = null;
    int calls = 0;
    for (Inputs.State state : states) {
      if (!isValid(copier.copyOf(state.container()))) throw new IllegalStateException("the subject has built an invalid state");
      for (Object[] arguments : inputs.argumentsOf(method, state)) {
        Judgement fault = faultOf(copier.copyOf(state.container()), arguments);
        if (fault != null && fault.ruling == Ruling.FAILS) return fault;
        if (first == null) first = fault;
        calls++;
      }
    }
    return first != null ? first : new Judgement(Ruling.HOLDS, calls + " calls");
  }

  /** Returns null if the call does what the statement says. */
  private Judgement faultOf(Object container, Object[] arguments) throws ReflectiveOperationException {
    Map<String, Object> named = new LinkedHashMap<>();
    for (Parameter p : method.getParameters()) named.put(p.getName(), arguments[named.size()]);
    Call<C> call = new Call<>(container, statement.contentsOf(container), named);
    Expected expected;
    try {
      expected = statement.expected(call);
    } catch (IndexOutOfBoundsException | ArithmeticException | NullPointerException e) {
      return fault(Ruling.FAILS, call, "has no case in the statement");
    }
    Object end = endOf(container, arguments);
    if (end instanceof Throwable thrown && !expected.mayThrow().test(thrown)) return fault(Ruling.FAILS, call, "throws " + thrown);
    if (!isValid(container)) return fault(Ruling.FAILS, call, "breaks the invariant");
    C after;
    try {
      after = statement.contentsOf(container);
    } catch (IllegalStateException e) {
      return fault(Ruling.FAILS, call, "breaks the invariant: " + e.getMessage());
    }
    if (after.equals(expected.contents()) && (end instanceof Throwable || expected.allowsResult(end))) return null;
    return fault(Ruling.CORRUPTS, call, "gives " + Element.exact(end) + " and " + after + ", not " + expected);
  }

  private Judgement fault(Ruling ruling, Call<C> call, String what) {
    return new Judgement(ruling, method.getName() + call.arguments() + " on " + call.contents() + " " + what);
  }

  /** Returns what the method returns or throws. */
  private Object endOf(Object container, Object[] arguments) throws IllegalAccessException {
    Fuel.fill(FUEL);
    try {
      Object result = method.invoke(container, arguments);
      return method.getReturnType() == void.class ? Expected.VOID : result;
    } catch (InvocationTargetException thrown) {
      return thrown.getCause();
    }
  }

  /** A checker that throws, as on a cycle, accepts nothing. */
  private boolean isValid(Object container) throws IllegalAccessException {
    try {
      return (Boolean) checker.invoke(container);
    } catch (InvocationTargetException thrown) {
      return false;
    }
  }
}
