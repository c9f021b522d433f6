// SPDX-License-Identifier: Apache-2.0
package judge;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;

/**
 * Gives the old version mN.X and the mutant jN.X the same calls of a careful caller: all short sequences, and then long random ones.
 * Prints the difference that needs the smallest states. Elements agree by identity, exceptions by class, and the rest by value.
 */
public final class Differences {
  private static final int MOST_SHORT = 30_000;
  private static final int LONGEST = 8;
  private static final int VALUES = 4;

  private final Question question;
  private final List<Member> constructors = new ArrayList<>();
  private final List<Member> methods = new ArrayList<>();
  private int bound;
  private String shown;

  /** Equal elements can be different objects. */
  private record Element(int key) implements Comparable<Element> {
    @Override
    public int compareTo(Element other) { return Integer.compare(key, other.key); }

    @Override
    public String toString() { return Integer.toString(key); }
  }

  private record Member(Executable old, Executable mutant) {
    boolean isOfIterator() { return old.getDeclaringClass() == Iterator.class; }
  }

  private record Call(Member member, int... values) {
    static Call of(Member member, IntSupplier value) {
      int[] values = new int[member.old.getParameterCount()];
      Arrays.setAll(values, n -> value.getAsInt());
      return new Call(member, values);
    }

    Object[] arguments() {
      Class<?>[] types = member.old.getParameterTypes();
      Object[] all = new Object[values.length];
      for (int n = 0; n < all.length; n++) all[n] = types[n] == int.class ? values[n] : new Element(values[n]);
      return all;
    }

    @Override
    public String toString() { return member.old.getName() + Arrays.toString(values).replace('[', '(').replace(']', ')'); }
  }

  /** One version's objects. */
  private static final class Side {
    private Object subject;
    private Object iterator;

    int size(int zeros) throws IllegalAccessException { return Sizes.of(zeros, subject, iterator); }

    /** Returns the result, or the class of the exception, or Iterator for an iterator. */
    Object call(Executable member, Object[] arguments) throws ReflectiveOperationException {
      Fuel.refill();
      try {
        if (member instanceof Constructor<?> c) {
          subject = c.newInstance(arguments);
          return null;
        }
        Object result = ((Method) member).invoke(member.getDeclaringClass() == Iterator.class ? iterator : subject, arguments);
        if (!(result instanceof Iterator)) return result;
        iterator = result;
        return Iterator.class;
      } catch (InvocationTargetException e) {
        return e.getCause().getClass();
      }
    }
  }

  private Differences(Question question) throws ReflectiveOperationException {
    this.question = question;
    bound = question.bound();
    Class<?> old = Class.forName("m" + question.subject() + ".X");
    Class<?> mutant = Class.forName("j" + question.subject() + ".X");
    for (Constructor<?> c : old.getConstructors()) constructors.add(new Member(c, mutant.getConstructor(c.getParameterTypes())));
    for (Method m : old.getMethods())
      if (m.getDeclaringClass().getClassLoader() != null && !Modifier.isStatic(m.getModifiers()))
        add(m, mutant.getMethod(m.getName(), m.getParameterTypes()));
    if (Iterable.class.isAssignableFrom(old) && question.keepsHandles())
      for (String name : List.of("hasNext", "next", "remove")) add(Iterator.class.getMethod(name), Iterator.class.getMethod(name));
    methods.sort(Comparator.comparing(m -> m.old.getName()));
  }

  private void add(Method old, Method mutant) {
    if (old.getName().matches(question.called()) && old.trySetAccessible() && mutant.trySetAccessible())
      methods.add(new Member(old, mutant));
  }

  /** Returns whether the sequence can be extended. A call that a careful caller would not make is left out. */
  private boolean run(List<Call> sequence, boolean measures) throws ReflectiveOperationException {
    Side old = new Side();
    Side mutant = new Side();
    IteratorUse use = new IteratorUse();
    List<Call> made = new ArrayList<>();
    int size = 0;
    int zeros = 0;
    for (Call call : sequence) {
      String name = call.member.old.getName();
      if (call.member.isOfIterator() && !use.allows(name)) continue;
      if (measures) size = Math.max(size, Math.max(old.size(zeros), mutant.size(zeros)));
      if (size > bound) return false;
      made.add(call);
      if (Arrays.stream(call.values).anyMatch(value -> value == 0)) zeros++;
      Object[] arguments = call.arguments();
      Object expected = old.call(call.member.old, arguments);
      Object found = mutant.call(call.member.mutant, arguments);
      if (expected instanceof Element ? expected != found : !Objects.equals(expected, found)) {
        if (!measures) return run(made, true);
        bound = size - 1;
        shown = made + " gives " + found + ", not " + expected;
        return false;
      }
      if (old.subject == null) return false;
      if (expected == Iterator.class) use.begin();
      else if (call.member.isOfIterator()) use.note(name, expected);
      else use.end();
    }
    return made.size() == sequence.size();
  }

  private static List<Call> callsOf(List<Member> members) {
    List<Call> calls = new ArrayList<>();
    for (Member m : members)
      for (int n = 0; n < (m.old.getParameterCount() == 0 ? 1 : VALUES); n++) {
        int value = n - 1;
        calls.add(Call.of(m, () -> value));
      }
    return calls;
  }

  /** Runs all sequences of one length after the other, while their number allows it. */
  private void runShort() throws ReflectiveOperationException {
    List<Call> calls = callsOf(constructors);
    List<List<Call>> level = List.of(List.of());
    for (int length = 0; length <= LONGEST && level.size() * calls.size() <= MOST_SHORT; length++) {
      List<List<Call>> next = new ArrayList<>();
      for (List<Call> start : level)
        for (Call call : calls) {
          List<Call> sequence = new ArrayList<>(start);
          sequence.add(call);
          if (run(sequence, false)) next.add(sequence);
        }
      level = next;
      calls = callsOf(methods);
    }
  }

  private void runLong() throws ReflectiveOperationException {
    Walks walks = new Walks();
    for (int n = 0; n < Walks.COUNT; n++) {
      List<Member> members = walks.next(methods);
      members.add(0, constructors.get(n % constructors.size()));
      run(members.stream().map(m -> Call.of(m, walks::value)).toList(), shown != null);
    }
  }

  public static void main(String[] none) throws ReflectiveOperationException {
    for (Question question : Question.ofInput()) {
      Differences all = new Differences(question);
      all.runShort();
      all.runLong();
      if (all.shown != null) question.answer("", all.bound + 1, all.shown);
    }
  }
}
