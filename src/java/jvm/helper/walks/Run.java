// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** One run of a walk on one version. Each call has fuel of its own, and the run goes on after an exception. */
final class Run {
  static final char THROWN = 'X';
  /** The call used up its fuel or the stack. */
  static final Value ENDLESS = new Value(THROWN, 0, Trial.ENDLESS);
  /** The call could not be made, or its end says nothing about the program. */
  static final Value VOID = new Value(THROWN, 0, "");
  private static final int WORK_OF_CALL = 2, WORK_OF_THROW = 10, WORK_OF_EXHAUSTION = 2000, PROBES_OF_WORK = 30, WORK_OF_STATE = 20;
  private static final int MOST_SHOWN = 64, CALLS_OF_FUEL = 64, ITERATIONS_OF_WORK = 2, PROBES_OF_LONG_CALL = 2000;

  final List<Value> outcomes = new ArrayList<>();
  long fuel = Trial.FUEL;
  /** Of the latest call. */
  Object result;
  Throwable thrown;
  /** A class of the call itself could not be loaded or initialized. */
  LinkageError unlinked;
  /** The iterations of the latest loop that have returned. */
  int index;
  /** A loop or a long argument may have built more than state() reads. */
  boolean isLong;
  /** One call has taken enough steps to build a structure on which a recursion fills the stack. */
  boolean hasLongCall;
  final Version version;
  /** The objects that the calls have returned, by the number of the call and in their order. */
  final Map<Integer, Object> results = new HashMap<>();
  final List<Object> objects = new ArrayList<>();

  Run(Version version) {
    this.version = version;
  }

  /** No further call can follow this outcome. */
  static boolean isLast(Value outcome) {
    return outcome == ENDLESS || outcome == VOID;
  }

  /** A test that expects the first outcome fails on the second. */
  static boolean differ(Value a, Value b) {
    if (a == VOID || b == VOID || a.isLike(b)) return false;
    boolean isOpaque = a.kind == 'O' || b.kind == 'O';
    return !isOpaque || a.kind == THROWN || b.kind == THROWN || a.kind == 'N' || b.kind == 'N';
  }

  /** Makes the calls, as far as it can. */
  Run all(List<Term> walk) {
    for (Term call : walk)
      if (isLast(step(call))) break;
    return this;
  }

  boolean endsLike(Run other) {
    for (int n = 0; n < Math.min(outcomes.size(), other.outcomes.size()); n++)
      if (!outcomes.get(n).isLike(other.outcomes.get(n))) return false;
    return true;
  }

  Value step(Term call) {
    Value outcome = VOID;
    result = thrown = unlinked = null;
    Probes.beginRun(fuel * (1 + call.times / CALLS_OF_FUEL));
    try {
      result = call.isLoop() ? loop(call) : cast(evaluate(call), call.value.text);
      outcome = (call.isLoop() || call.name.endsWith(")V")) && result == null ? Observation.NOTHING : observed(result);
      if (result != null && "OT[".indexOf(outcome.kind) >= 0 && results.put(call.number(), result) == null) objects.add(result);
    } catch (InvocationTargetException e) {
      thrown = e.getCause();
      String name = thrown.getClass().getName();
      boolean isFatal = thrown instanceof VirtualMachineError || thrown instanceof LinkageError || name.startsWith("heapsum.");
      outcome = thrown instanceof StackOverflowError ? ENDLESS : isFatal ? VOID : new Value(THROWN, 0, name);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError impossible) {
      result = null;
      if (impossible instanceof LinkageError e) unlinked = e;
    }
    if (Probes.isExhausted()) outcome = ENDLESS;
    hasLongCall |= Probes.spent >= PROBES_OF_LONG_CALL;
    // No test can expect an exception of a loop. A single call after a shorter one shows it.
    if (Probes.hasExited || call.isLoop() && outcome.kind == THROWN) outcome = VOID;
    Version.work += WORK_OF_CALL + Math.min(Probes.spent, Trial.FUEL * (1 + call.times / CALLS_OF_FUEL)) / PROBES_OF_WORK;
    if (call.isLoop()) Version.work += index / ITERATIONS_OF_WORK;
    if (thrown != null) Version.work += isLast(outcome) ? WORK_OF_EXHAUSTION : WORK_OF_THROW;
    outcomes.add(outcome);
    return outcome;
  }

  private Object loop(Term call) throws ReflectiveOperationException {
    isLong = true;
    Object latest = null;
    for (index = 0; index < call.times; index++) {
      Object[] given = operandsOf(call);
      if (call.kind == Term.Kind.CHAIN && index > 0) given[0] = Objects.requireNonNull(latest);
      if (call.isCall()) latest = call(call.name, given);
    }
    return call.kind == Term.Kind.CHAIN ? latest : null;
  }

  /** javac inserts this cast where a caller takes a generic result. */
  private Object cast(Object o, String descriptor) throws InvocationTargetException {
    if (o == null || descriptor.isEmpty() || version.type(descriptor).isInstance(o)) return o;
    throw new InvocationTargetException(new ClassCastException());
  }

  /** Returns a hash of the objects that the calls have returned, with their private fields. */
  long state() {
    Version.work += WORK_OF_STATE;
    return Fingerprint.of(objects);
  }

  /** Returns the nearest objects that one refers to, compared by identity. */
  Set<Object> reachedFrom(Object o) {
    Version.work += WORK_OF_STATE;
    return Fingerprint.reachedFrom(o);
  }

  /** Runs no code of the program, so that a test which asserts less has the same effects. Later calls show the other objects. */
  private static Value observed(Object o) {
    boolean isEnum = o instanceof Enum;
    if (o == null || !isEnum && !o.getClass().isArray() && !isSequence(o.getClass())) return Observation.plain(o);
    Contents contents = isEnum ? null : Contents.of(o, MOST_SHOWN);
    return isEnum || contents.isFlat() ? Observation.of(o) : Observation.OBJECT;
  }

  private static boolean isSequence(Class<?> c) {
    return c == ArrayList.class || c == LinkedList.class || c == java.util.ArrayDeque.class || c == java.util.Stack.class
        || c == LinkedHashSet.class || c == java.util.Optional.class || c.getName().startsWith("java.util.ImmutableCollections$List");
  }

  private Object[] operandsOf(Term term) throws ReflectiveOperationException {
    Object[] given = new Object[term.operands.size()];
    for (int n = 0; n < given.length; n++) given[n] = evaluate(term.operands.get(n));
    return given;
  }

  private Object evaluate(Term term) throws ReflectiveOperationException {
    return switch (term.kind) {
      case LITERAL -> term.value.boxed();
      case INDEX -> term.at(index).boxed();
      case NULL -> null;
      case RESULT -> Objects.requireNonNull(results.get(term.number()));
      case CALL -> watchedCall(term);
      case CHAIN, LOOP -> loop(term);
      case CONTAINER -> container(version.type(term.name), operandsOf(term));
      case RANGE -> range(term);
      case CONSTANT, IDENTITY, EQUALS, COLLECTS -> lambda(term, operandsOf(term));
      case CALLS_BACK -> lambda(term, operandsOf(term.with(term.operands.subList(1, term.operands.size()))));
    };
  }

  /** Notes whether the member changes a container that it is given. */
  private Object watchedCall(Term term) throws ReflectiveOperationException {
    Object[] given = operandsOf(term);
    Object returned = call(term.name, given);
    for (int n = 0; n < given.length && term.callable != null && !term.callable.changesArgument; n++)
      if (term.operands.get(n).isContainerOfValues()) term.callable.changesArgument = !Objects.deepEquals(evaluate(term.operands.get(n)), given[n]);
    return returned;
  }

  private Object range(Term term) throws ReflectiveOperationException {
    isLong = true;
    Version.work += term.times / ITERATIONS_OF_WORK;
    Class<?> type = version.type(term.name), element = type.getComponentType();
    if (element != null && element.isPrimitive() && element != int.class) return Array.newInstance(element, term.times);
    Object[] given = new Object[term.times];
    for (int n = 0; n < given.length; n++) given[n] = term.at(n).boxed();
    return container(type, given);
  }

  private Object call(String name, Object[] given) throws ReflectiveOperationException {
    if (!Restrictions.holdOf(version, given)) throw new IllegalStateException("an assumed invariant is false");
    Member member = version.member(name);
    if (member instanceof Constructor<?> c) return c.newInstance(given);
    if (member instanceof Field f) return f.get(given.length == 0 ? null : given[0]);
    Method m = (Method) member;
    return Modifier.isStatic(m.getModifiers()) ? m.invoke(null, given) : m.invoke(given[0], Arrays.copyOfRange(given, 1, given.length));
  }

  private static Object container(Class<?> type, Object[] given) throws ReflectiveOperationException {
    if (type.isArray()) {
      Object array = Array.newInstance(type.getComponentType(), given.length);
      for (int n = 0; n < given.length; n++) Array.set(array, n, given[n]);
      return array;
    }
    if (type != TreeMap.class) return type.getConstructor(Collection.class).newInstance(Arrays.asList(given));
    Map<Object, Object> map = new TreeMap<>();
    for (int n = 0; n < given.length; n += 2)
      if (map.put(given[n], given[n + 1]) != null) throw new IllegalArgumentException("Map.of takes no key twice");
    return map;
  }

  @SuppressWarnings("unchecked")
  private Object lambda(Term term, Object[] operands) {
    Term.Kind kind = term.kind;
    Class<?> type = version.type(term.name);
    Object operand = operands.length == 0 ? null : operands[0];
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, m, given) -> {
      if (m.isDefault()) return InvocationHandler.invokeDefault(self, m, given);
      // The string of a real lambda differs from JVM to JVM too.
      if (m.getDeclaringClass() == Object.class) return given != null ? (Object) (self == given[0]) : m.invoke(new Object());
      if (kind == Term.Kind.COLLECTS) return ((List<Object>) operand).add(operands.length > 1 ? operands[1] : given[0]);
      if (kind == Term.Kind.CALLS_BACK) callBack(term.operands.get(0));
      return kind == Term.Kind.IDENTITY ? given[given.length - 1] : kind == Term.Kind.EQUALS ? (Object) Objects.equals(given[0], operand) : operand;
    });
  }

  private void callBack(Term call) throws Throwable {
    try {
      evaluate(call);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
