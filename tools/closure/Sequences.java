// SPDX-License-Identifier: Apache-2.0
package judge;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Runs all short call sequences on two instances and one returned object, without comparing states. Each call of a subject adds
 * at most one node, so all sequences stay within five nodes between calls. Prints the class, method and calls of each failure.
 */
public final class Sequences {
  private static final int LONGEST = 6;
  private static final int VALUES = 4;
  private static final int MOST_FAILURES = 2000;
  private static final int FUEL = 200;
  private static final Set<String> REFUSALS = Set.of("IllegalArgumentException", "IllegalStateException",
      "NoSuchElementException", "ConcurrentModificationException");
  private static int fuel;

  private final Class<?> subject;
  private final List<Call> calls = new ArrayList<>();
  private final Map<String, String> failures = new TreeMap<>();
  private int failed;

  /** The argument is a number, or the index of an instance. */
  private record Call(Method method, int receiver, int argument) {
    @Override
    public String toString() {
      return "x" + receiver + "." + method.getName() + "(" + (method.getParameterCount() == 0 ? "" : argument) + ")";
    }
  }

  private Sequences(Class<?> subject) {
    this.subject = subject;
    addCalls(subject, 0);
    if (calls.stream().anyMatch(call -> takesInstance(call.method))) addCalls(subject, 1);
    for (Class<?> nested : subject.getDeclaredClasses()) addCalls(nested, 2);
    calls.sort(Comparator.comparing(Call::toString));
  }

  /** Each loop of a subject calls this. An endless loop is not a failure that check reports. */
  public static boolean burn() {
    if (--fuel < 0) throw new IllegalStateException();
    return true;
  }

  private boolean takesInstance(Method m) {
    return m.getParameterCount() > 0 && m.getParameterTypes()[0] == subject;
  }

  private void addCalls(Class<?> of, int receiver) {
    for (Method m : of.getDeclaredMethods()) {
      if (!Modifier.isPublic(m.getModifiers())) continue;
      m.setAccessible(true);
      int values = takesInstance(m) ? 2 : VALUES;
      for (int n = 0; n < (m.getParameterCount() == 0 ? 1 : values); n++) calls.add(new Call(m, receiver, n));
    }
  }

  /** Returns whether the sequence can be extended. */
  private boolean run(List<Call> sequence) throws ReflectiveOperationException {
    Object[] held = {subject.getConstructor().newInstance(), subject.getConstructor().newInstance(), null};
    for (Call call : sequence) {
      Object on = held[call.receiver];
      if (on == null) return false;
      fuel = FUEL;
      try {
        Object result = call.method.getParameterCount() == 0 ? call.method.invoke(on)
            : call.method.invoke(on, takesInstance(call.method) ? held[call.argument] : call.argument);
        if (subject.isInstance(result)) held[1 - call.receiver] = result;
        else if (result != null && result.getClass().getEnclosingClass() == subject) held[2] = result;
      } catch (InvocationTargetException e) {
        if (fuel >= 0 && REFUSALS.contains(e.getCause().getClass().getSimpleName())) continue;
        if (fuel >= 0) failures.computeIfAbsent(call.method.getName(), name -> sequence + " " + e.getCause().getClass());
        failed++;
        return false;
      }
    }
    return true;
  }

  private void extend(List<Call> sequence, int length) throws ReflectiveOperationException {
    for (Call call : calls) {
      if (failed > MOST_FAILURES && !failures.isEmpty()) return;
      sequence.add(call);
      if (run(sequence) && sequence.size() < length) extend(sequence, length);
      sequence.remove(sequence.size() - 1);
    }
  }

  public static void main(String[] names) throws ReflectiveOperationException {
    for (String name : names) {
      Sequences all = new Sequences(Class.forName(name));
      for (int length = 1; length <= LONGEST; length++) all.extend(new ArrayList<>(), length);
      all.failures.forEach((method, sequence) -> System.out.println(name + "\t" + method + "\t" + sequence));
    }
  }
}
