// SPDX-License-Identifier: Apache-2.0
package judge;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Runs all short call sequences on two instances and three returned objects, without comparing states. The sequences stay within
 * five nodes between calls. Prints the class, method and calls of each failure; the method of an endless loop is "-".
 */
public final class Sequences {
  private static final int LONGEST = 6;
  private static final int VALUES = 4;
  private static final int HANDLES = 3;
  private static final int MOST_FAILURES = 2000;
  private static final int FUEL = 200;
  private static final Set<String> REFUSALS = Set.of("IllegalArgumentException", "IllegalStateException",
      "NoSuchElementException", "ConcurrentModificationException");
  private static int fuel;

  private final Class<?> subject;
  private final List<Call> calls = new ArrayList<>();
  private final Map<String, String> failures = new TreeMap<>();
  private int failed;

  /** The argument is a number, the length of a list or an array, or the index of an instance or of a constant. */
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
    for (Class<?> nested : subject.getDeclaredClasses())
      for (int n = 0; n < (isHandle(nested) ? HANDLES : 1) && !nested.isEnum(); n++) addCalls(nested, 2 + n);
    calls.sort(Comparator.comparing(Call::toString));
  }

  /** It is a node. Of other returned objects, such as iterators, only the newest is kept. */
  private static boolean isHandle(Class<?> c) { return Arrays.stream(c.getDeclaredFields()).anyMatch(f -> f.getType() == c); }

  private static boolean isBulk(Method m) {
    return m.getParameterCount() > 0 && (m.getParameterTypes()[0] == List.class || m.getParameterTypes()[0].isArray());
  }

  private Object argumentOf(Call call, Object[] held) {
    Class<?> type = call.method.getParameterTypes()[0];
    if (type == subject) return held[call.argument];
    if (type.isEnum()) return type.getEnumConstants()[call.argument];
    if (type == List.class) return List.of(1, 2).subList(0, call.argument);
    return type == int[].class ? new int[call.argument] : call.argument;
  }

  /** Each loop of a subject calls this. */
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
      int values = takesInstance(m) ? 2 : isBulk(m) ? 3 : VALUES;
      if (m.getParameterCount() > 0 && m.getParameterTypes()[0].isEnum()) values = m.getParameterTypes()[0].getEnumConstants().length;
      for (int n = 0; n < (m.getParameterCount() == 0 ? 1 : values); n++) calls.add(new Call(m, receiver, n));
    }
  }

  /** Returns whether the sequence can be extended. */
  private boolean run(List<Call> sequence) throws ReflectiveOperationException {
    Object[] held = {subject.getConstructor().newInstance(), subject.getConstructor().newInstance(), null, null, null};
    int handles = 0;
    int nodes = 0;
    for (Call call : sequence) {
      if (nodes >= LONGEST) return false;
      nodes += isBulk(call.method) ? Math.max(call.argument, 1) : 1;
      Object on = held[call.receiver];
      if (on == null) return false;
      fuel = FUEL;
      try {
        Object result = call.method.getParameterCount() == 0 ? call.method.invoke(on)
            : call.method.invoke(on, argumentOf(call, held));
        if (subject.isInstance(result)) held[1 - call.receiver] = result;
        else if (result != null && result.getClass().getEnclosingClass() == subject)
          held[2 + (isHandle(result.getClass()) ? handles++ % HANDLES : 0)] = result;
      } catch (InvocationTargetException e) {
        if (fuel >= 0 && REFUSALS.contains(e.getCause().getClass().getSimpleName())) continue;
        failures.computeIfAbsent(fuel >= 0 ? call.method.getName() : "-", name -> sequence + " " + e.getCause().getClass());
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
