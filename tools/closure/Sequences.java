// SPDX-License-Identifier: Apache-2.0
package judge;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs all short call sequences, and then long random ones, on two instances and three returned objects, without comparing states.
 * Prints for each method the failure that needs the smallest states; the method of an endless loop is "-".
 */
public final class Sequences {
  private static final int LONGEST = 6;
  private static final int VALUES = 4;
  private static final int HANDLES = 3;
  private static final int MOST_FAILURES = 2000;
  private static final Set<String> REFUSALS = Set.of("IllegalArgumentException", "IllegalStateException",
      "NoSuchElementException", "ConcurrentModificationException");

  private final Question question;
  private final Class<?> subject;
  private final List<Call> calls = new ArrayList<>();
  private final Map<String, Failure> failures = new TreeMap<>();
  private int failed;

  private record Failure(int size, String calls) {}

  /** A predicate that gives the bits as its answers. */
  private static final class Answers implements Predicate<Object> {
    private int bits;

    Answers(int bits) { this.bits = bits; }

    @Override
    public boolean test(Object element) {
      bits = Integer.rotateRight(bits, 1);
      return bits < 0;
    }
  }

  /** The argument is a number, the length of a list or an array, the index of an instance or of a constant, or a predicate's bits. */
  private record Call(Method method, int receiver, int argument) {
    @Override
    public String toString() {
      return "x" + receiver + "." + method.getName() + "(" + (method.getParameterCount() == 0 ? "" : argument) + ")";
    }
  }

  private Sequences(Question question) throws ClassNotFoundException {
    this.question = question;
    subject = Class.forName(question.subject());
    addCalls(subject, 0);
    if (question.instances() > 1 && calls.stream().anyMatch(call -> takesInstance(call.method))) addCalls(subject, 1);
    for (Class<?> nested : question.keepsHandles() ? subject.getDeclaredClasses() : new Class<?>[0])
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
    if (type == Consumer.class) return (Consumer<Object>) element -> { };
    if (type == Predicate.class) return new Answers(call.argument);
    return type == int[].class ? new int[call.argument] : call.argument;
  }

  private boolean takesInstance(Method m) {
    return m.getParameterCount() > 0 && m.getParameterTypes()[0] == subject;
  }

  private void addCalls(Class<?> of, int receiver) {
    for (Method m : of.getDeclaredMethods()) {
      if (!Modifier.isPublic(m.getModifiers()) || !m.getName().matches(question.called())) continue;
      m.setAccessible(true);
      int values = takesInstance(m) ? question.instances() : isBulk(m) ? 3 : VALUES;
      if (m.getParameterCount() > 0 && m.getParameterTypes()[0].isEnum()) values = m.getParameterTypes()[0].getEnumConstants().length;
      if (m.getParameterCount() > 0 && m.getParameterTypes()[0] == Consumer.class) values = 1;
      for (int n = 0; n < (m.getParameterCount() == 0 ? 1 : values); n++) calls.add(new Call(m, receiver, n));
      if (values == VALUES && m.getParameterCount() > 0 && Sizes.lengthIn(subject) > 0)
        calls.set(calls.size() - 1, new Call(m, receiver, Sizes.lengthIn(subject) - 1));
    }
  }

  /** Returns whether the sequence can be extended. A call that the caller cannot make is left out. */
  private boolean run(List<Call> sequence, boolean measures) throws ReflectiveOperationException {
    Object[] held = {subject.getConstructor().newInstance(), null, null, null, null};
    if (question.instances() > 1) held[1] = subject.getConstructor().newInstance();
    IteratorUse use = new IteratorUse();
    int handles = 0;
    int size = 0;
    int made = 0;
    int zeros = 0;
    for (int n = 0; n < sequence.size(); n++) {
      Call call = sequence.get(n);
      Object on = held[call.receiver];
      if (on == null || question.isCareful() && on instanceof Iterator && !use.allows(call.method.getName())) continue;
      if (measures) size = Math.max(size, Sizes.of(zeros, held));
      if (size > question.bound()) return false;
      made++;
      if (call.argument == 0 && call.method.getParameterCount() > 0) zeros++;
      Object result = null;
      Fuel.refill();
      try {
        result = call.method.getParameterCount() == 0 ? call.method.invoke(on) : call.method.invoke(on, argumentOf(call, held));
      } catch (InvocationTargetException e) {
        if (call.method.getName().matches(question.ignored())) {
          if (e.getCause() instanceof Error) return false;
        } else if (!REFUSALS.contains(e.getCause().getClass().getSimpleName())) {
          if (!measures) return run(sequence, true);
          noteFailure(sequence.subList(0, n + 1), size, e.getCause());
          return false;
        }
      }
      if (subject.isInstance(result)) held[1 - call.receiver] = question.instances() > 1 ? result : null;
      else if (result != null && question.keepsHandles() && result.getClass().getEnclosingClass() == subject)
        held[2 + (isHandle(result.getClass()) ? handles++ % HANDLES : 0)] = result;
      if (result instanceof Iterator) use.begin();
      else if (on instanceof Iterator) use.note(call.method.getName(), result);
      else use.end();
    }
    return made == sequence.size();
  }

  private void noteFailure(List<Call> sequence, int size, Throwable thrown) {
    String method = thrown instanceof Fuel.Spent ? "-" : sequence.get(sequence.size() - 1).method.getName();
    if (!failures.containsKey(method) || size < failures.get(method).size)
      failures.put(method, new Failure(size, sequence + " " + thrown.getClass()));
    failed++;
  }

  /** A bulk method counts as one call for each element. */
  private void extend(List<Call> sequence, int length, int nodes) throws ReflectiveOperationException {
    for (Call call : calls) {
      if (failed > MOST_FAILURES || nodes >= LONGEST) return;
      sequence.add(call);
      if (run(sequence, false) && sequence.size() < length)
        extend(sequence, length, nodes + (isBulk(call.method) ? Math.max(call.argument, 1) : 1));
      sequence.remove(sequence.size() - 1);
    }
  }

  private static Call redrawn(Call call, Walks walks) {
    Class<?> type = call.method.getParameterCount() == 0 ? void.class : call.method.getParameterTypes()[0];
    if (type == Predicate.class) return new Call(call.method, call.receiver, walks.bits());
    return type == int.class || type.isAssignableFrom(Integer.class) ? new Call(call.method, call.receiver, walks.value()) : call;
  }

  public static void main(String[] none) throws ReflectiveOperationException {
    for (Question question : Question.ofInput()) {
      Sequences all = new Sequences(question);
      for (int length = 1; length <= LONGEST; length++) all.extend(new ArrayList<>(), length, 0);
      Walks walks = new Walks();
      for (int n = 0; n < Walks.COUNT; n++) all.run(walks.next(all.calls).stream().map(call -> redrawn(call, walks)).toList(), false);
      all.failures.forEach((method, failure) -> question.answer(method, failure.size, failure.calls));
    }
  }
}
