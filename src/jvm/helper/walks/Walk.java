// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Draws the calls of one walk while it runs: on an instance of a class, and on the objects that the calls return. */
final class Walk {
  private static final int CALLS = 60, HELD = 4, DEEPEST = 3, WATCHED = 12, LONGEST_BURST = 20;
  private static final List<Class<?>> BOXES = List.of(Boolean.class, Character.class, Byte.class, Short.class, Integer.class, Long.class,
      Float.class, Double.class, String.class);
  private static final List<Class<?>> CONTAINERS = List.of(ArrayList.class, LinkedHashSet.class, LinkedList.class, TreeMap.class);

  private static final class Held {
    Term call;
    Object object;
    List<Members.Callable> members;
  }

  final List<Term> calls = new ArrayList<>();
  private final Walks aim;
  private final Members members;
  private final Domain domain;
  private final Run run;
  private final List<Held> held = new ArrayList<>();  // the first is the instance
  private final List<Term> collectors = new ArrayList<>();
  private int numbers;
  private boolean isOver;

  Walk(Walks aim, Members members, Domain domain, Run run) {
    this.aim = aim;
    this.members = members;
    this.domain = domain;
    this.run = run;
  }

  void draw(Typed subject) {
    List<Members.Callable> statics = members.staticsOf(subject), producers = members.producers(subject);
    int size = aim.size();
    for (int tries = 0; tries < 2 * CALLS && !isOver; tries++) {
      Held on = held.isEmpty() ? null : domain.below(2) == 0 ? held.get(0) : domain.below(2) == 0 ? held.get(held.size() - 1) : domain.pick(held);
      boolean isStatic = on == null || on.members.isEmpty() || domain.below(24) == 0;
      List<Members.Callable> all = !isStatic ? on.members : on == null && tries < HELD && !producers.isEmpty() ? producers : statics;
      if (all.isEmpty()) continue;
      Members.Callable c = domain.pick(all);
      for (int n = domain.below(3) == 0 ? 0 : 8; n > 0 && !c.writes && !mayHold(c.result.raw); n--) c = domain.pick(all);
      if (isStatic && on != null && on.members.isEmpty() && c.member instanceof Constructor) continue;
      if (size > 0 && c.writes && !isStatic && on == held.get(0)) {
        Term call = call(c, on.call.result(), 0);
        if (call != null && call.operands.stream().skip(1).allMatch(t -> t.kind == Term.Kind.LITERAL)) {
          make(call.repeated(size));
          size = 0;
        }
      }
      // Single calls would add and remove about equally often, and leave a structure small.
      int times = c.writes && domain.below(calls.size() < HELD ? 2 : 8) == 0 ? 2 + domain.below(1 + domain.below(LONGEST_BURST)) : 1;
      while (times > 0 && make(call(c, isStatic ? null : on.call.result(), 0))) times--;
      for (Term list : collectors) make(call(ofJdk(ArrayList.class, "toString"), list, 0));
      collectors.clear();
    }
  }

  boolean holdsObject() {
    return !held.isEmpty();
  }

  /** Runs the call unless the aim refuses it. Returns whether it has returned. */
  private boolean make(Term call) {
    if (isOver || call == null || !aim.admits(call)) return false;
    Members.Callable c = call.callable;
    boolean isWatched = !c.writes && c.watched++ < WATCHED && !(c.member instanceof Constructor);
    long before = isWatched ? run.state() : 0;
    calls.add(call);
    Value outcome = run.step(call);
    Object result = run.result;
    isOver = !aim.made(calls, run) || Run.isLast(outcome) || calls.size() >= CALLS;
    if (isWatched && !isOver) c.writes = c.result.raw == void.class || run.state() != before;
    if (result != null && mayHold(c.result.raw) && isFollowed(result)) hold(call, result);
    return outcome.kind != Run.THROWN;
  }

  private static boolean mayHold(Class<?> type) {
    return Members.isOfProgram(type) ? !type.isEnum() : type == Iterable.class || type.isInterface() && type.getPackageName().equals("java.util");
  }

  /** The skeletons of the JDK run the program's code. Its other objects may have an order or a class that is not compared. */
  private static boolean isFollowed(Object o) {
    return !(o instanceof Throwable) && (Members.isOfProgram(o.getClass()) || o.getClass().getName().startsWith("java.util.Abstract"));
  }

  private void hold(Term call, Object object) {
    for (Held other : held)
      if (other.object == object) return;
    Typed type = call.callable.result;
    if (!members.has(type.raw)) return;
    Held one = new Held();
    one.call = call;
    one.object = object;
    one.members = members.on(type, object.getClass());
    // A persistent structure goes on as the result.
    boolean replaces = !held.isEmpty() && call.callable.hasReceiver() && held.get(0).call.callable.result.raw == type.raw && domain.below(3) > 0;
    if (held.size() == HELD) held.remove(1 + domain.below(HELD - 1));
    held.add(replaces ? 0 : held.size(), one);
  }

  /** Returns null, here and below, if there is no such term. */
  private Term call(Members.Callable c, Term receiver, int depth) {
    List<Term> operands = new ArrayList<>();
    if (receiver != null) operands.add(receiver);
    boolean takesItsLike = receiver != null && c.member.getName().equals("equals") && c.parameters.size() == 1 && c.parameters.get(0).raw == Object.class;
    for (Typed type : c.parameters) {
      boolean isNull = domain.hasNull && !type.raw.isPrimitive() && kindOf(type.raw) != 0 && domain.below(6) == 0;
      operands.add(isNull ? Term.of(Term.Kind.NULL, type.raw, List.of()) : operand(takesItsLike ? c.owner : type, depth));
    }
    Term term = new Term(Term.Kind.CALL, c.name, Value.of('I', numbers++), operands);
    term.callable = c;
    return operands.contains(null) ? null : term;
  }

  /** Returns the kind of the literals of a type, or 0. */
  private char kindOf(Class<?> type) {
    if (type.isPrimitive()) return type.descriptorString().charAt(0);
    Class<?> box = type.isAssignableFrom(members.key) ? members.key : type == Number.class ? Integer.class : type == CharSequence.class ? String.class : type;
    return "\0ZCBSIJFDL".charAt(BOXES.indexOf(box) + 1);
  }

  private Term operand(Typed type, int depth) {
    Class<?> raw = type.raw;
    if (kindOf(raw) != 0) return Term.literal(domain.draw(kindOf(raw), raw.isPrimitive()));
    List<Term> fitting = new ArrayList<>();
    for (Held one : held)
      if (one.call.callable.result.fits(type, members.key)) fitting.add(one.call.result());
    Term made = depth >= DEEPEST || !fitting.isEmpty() && domain.below(4) < (Members.isOfProgram(raw) ? 3 : 1) ? null : created(type, depth + 1);
    if (made != null || !fitting.isEmpty()) return made != null ? made : domain.pick(fitting);
    // A chain of constructors has to end.
    return depth >= DEEPEST && Members.isOfProgram(raw) ? Term.of(Term.Kind.NULL, raw, List.of()) : null;
  }

  private Term created(Typed type, int depth) {
    Class<?> raw = type.raw;
    if (raw.isArray()) return container(raw, List.of(new Typed(raw.getComponentType(), List.of())), depth);
    for (Class<?> c : CONTAINERS)
      if (raw.isAssignableFrom(c) && (c != TreeMap.class || kindOf(type.argument(0).raw) != 0))
        return container(c, c == TreeMap.class ? List.of(type.argument(0), type.argument(1)) : List.of(type.argument(0)), depth);
    if (raw == Comparator.class)
      return kindOf(type.argument(0).raw) == 0 ? null : call(ofJdk(raw, domain.below(3) == 0 ? "reverseOrder" : "naturalOrder"), null, depth);
    List<Members.Callable> producers = Members.isOfProgram(raw) ? members.producers(type) : List.of();
    if (producers.isEmpty()) return lambda(type, depth);
    if (producers.get(0).owner.raw.getNestHost() != raw.getNestHost() && Members.functionOf(raw) != null && domain.below(2) == 0) {
      Term lambda = lambda(type, depth);
      if (lambda != null) return lambda;
    }
    Term made = call(domain.pick(producers), null, depth);
    if (made == null || depth > 1 || raw.isEnum() || held.isEmpty() || domain.below(2) == 0) return made;
    return make(made) ? made.result() : null;
  }

  private Members.Callable ofJdk(Class<?> owner, String name) {
    try {
      return new Members.Callable(new Typed(owner, List.of()), name.isEmpty() ? owner.getConstructor() : owner.getMethod(name), members.key);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  private Term container(Class<?> of, List<Typed> parts, int depth) {
    List<Term> elements = new ArrayList<>();
    Set<String> keys = new HashSet<>();
    for (int n = domain.below(depth == 1 && domain.below(4) == 0 ? 10 : 4); n > 0; n--) {
      List<Term> entry = new ArrayList<>();
      for (Typed part : parts) entry.add(operand(part, depth));
      if (entry.contains(null) || entry.get(0).kind == Term.Kind.NULL || !of.isArray() && entry.get(0).name.startsWith("[L")) break;
      if (parts.size() == 1 || keys.add(entry.get(0).value.toString())) elements.addAll(entry);
    }
    return Term.of(Term.Kind.CONTAINER, of, elements);
  }

  private Term lambda(Typed type, int depth) {
    Method m = Members.isOfProgram(type.raw) || type.raw.isAnnotationPresent(FunctionalInterface.class) ? Members.functionOf(type.raw) : null;
    if (m == null) return null;
    Members.Callable c = new Members.Callable(type, m, members.key);
    char first = c.parameters.isEmpty() ? 0 : kindOf(c.parameters.get(0).raw);
    if (c.result.raw == void.class) {
      Term list = call(ofJdk(ArrayList.class, ""), null, depth);
      if (first == 0 || !make(list)) return Term.of(Term.Kind.CONSTANT, type.raw, List.of());
      collectors.add(list.result());
      return Term.of(Term.Kind.COLLECTS, type.raw, List.of(list.result()));
    }
    if (c.result.raw == boolean.class && first != 0 && domain.below(4) > 0)
      return Term.of(Term.Kind.EQUALS, type.raw, List.of(operand(c.parameters.get(0), depth)));
    int last = c.parameters.size() - 1;
    if (last >= 0 && c.parameters.get(last).raw == c.result.raw && m.getParameterTypes()[last] == m.getReturnType() && domain.below(2) == 0)
      return Term.of(Term.Kind.IDENTITY, type.raw, List.of());
    return kindOf(c.result.raw) == 0 ? null : Term.of(Term.Kind.CONSTANT, type.raw, List.of(operand(c.result, depth)));
  }
}
