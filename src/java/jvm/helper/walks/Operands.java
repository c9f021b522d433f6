// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Draws the arguments for the calls of one walk. Some need calls of their own, which the walk makes at once. */
final class Operands {
  private static final int DEEPEST = 3;
  private static final List<Class<?>> BOXES = List.of(Boolean.class, Character.class, Byte.class, Short.class, Integer.class, Long.class,
      Float.class, Double.class, String.class);
  private static final List<Class<?>> CONTAINERS = List.of(ArrayList.class, LinkedHashSet.class, LinkedList.class, TreeMap.class);

  /** The number of the next call. */
  int numbers;
  private final Walk walk;
  private final Members members;
  private final Domain domain;
  private final Liberty liberty;
  private final Loops ranges;  // null: all arguments are short
  /** The calls that have returned a list which lambdas fill, or an argument that may be passed again. */
  private final List<Term> observed = new ArrayList<>();
  /** The variables that the latest calls got as arguments, and may have changed. */
  private final List<Term> filled = new ArrayList<>();
  /** The values of the latest list that the object has computed, and did not get as arguments. */
  private final List<Value> offered = new ArrayList<>();
  private final Set<String> passed = new HashSet<>();
  /** Of the innermost call on a result, or else of the outermost call, whose arguments are being drawn. */
  private String member;
  private Term receiver;

  Operands(Walk walk, Members members, Domain domain, Liberty liberty, Loops ranges) {
    this.walk = walk;
    this.members = members;
    this.domain = domain;
    this.liberty = liberty;
    this.ranges = ranges;
  }

  /** Shows what the latest calls have done to those lists and arguments. A stored callback or a shared argument may change later too. */
  void observe() {
    for (Term holder : List.copyOf(observed)) show(holder);
    for (Term holder : filled)
      if (walk.holdsOnlyValues(holder)) show(holder);
    filled.clear();
    if (liberty != Liberty.CALLBACKS && liberty != Liberty.ALIASES) observed.clear();
  }

  private void show(Term holder) {
    Class<?> type = holder.callable.result.raw, element = type.getComponentType();
    Members.Callable shows = element == null ? ofJdk(holder.name.equals(Members.HOLDER) ? Object.class : type, "toString")
        : ofJdk(Arrays.class, element.isArray() ? "deepToString" : "toString", element.isPrimitive() ? type : Object[].class);
    walk.make(term(shows, List.of(holder.result())));
  }

  /** Returns a variable for a container of values, so that its contents can be shown after the call. */
  private Term inVariable(Term argument, Typed type) {
    if (argument == null || !argument.isContainerOfValues()) return argument;
    Term holder = term(new Members.Callable(type), List.of(argument));
    if (!walk.make(holder)) return argument;
    filled.add(holder);
    return holder.result();
  }

  boolean takesOnlyValues(Members.Callable c) {
    return c.parameters.stream().allMatch(type -> kindOf(type.raw) != 0);
  }

  /** Sees the result of a call that has returned. */
  void note(Object result) {
    // The values of loops and ranges are not among the passed ones.
    if (!(result instanceof List<?> list) || Members.isOfProgram(list.getClass()) || list.getClass().getName().startsWith("java.util.Abstract") || walk.isLong()) return;
    offered.clear();
    Probes.runAside(() -> {
      for (Object element : Contents.of(list, Walk.CALLS).elements()) {
        Value value = Observation.plain(element);
        if ("IJCL".indexOf(value.kind) >= 0 && domain.admits(value) && !passed.contains(value.toString())) offered.add(value);
      }
    });
  }

  private Term term(Members.Callable c, List<Term> operands) {
    Term term = new Term(Term.Kind.CALL, c.name, Value.of('I', numbers++), operands);
    term.callable = c;
    return term;
  }

  /** Returns null, here and below, if there is no such term. A factory that needs a receiver gets a new one. */
  Term call(Members.Callable c, Term on, int depth) {
    String outerMember = member;
    Term outerReceiver = receiver;
    if (on != null || depth == 0) {
      member = c.name;
      receiver = on;
    }
    Term factory = on == null && c.hasReceiver() && depth < DEEPEST ? created(c.owner, Math.max(depth, 1) + 1) : null;
    Term call = on == null && c.hasReceiver() && (factory == null || !factory.isCall()) ? null : withArguments(c, on != null ? on : factory, depth);
    member = outerMember;
    receiver = outerReceiver;
    return call;
  }

  private Term withArguments(Members.Callable c, Term on, int depth) {
    List<Term> operands = new ArrayList<>();
    if (on != null) operands.add(on);
    boolean takesItsLike = on != null && c.member.getName().equals("equals") && c.parameters.size() == 1 && c.parameters.get(0).raw == Object.class;
    for (Typed type : c.parameters) {
      boolean isNull = !type.raw.isPrimitive() && (liberty == Liberty.NULL || domain.hasNull && kindOf(type.raw) != 0) && domain.below(6) == 0;
      Term argument = isNull ? Term.of(Term.Kind.NULL, type.raw, List.of()) : operand(takesItsLike ? c.owner : type, depth);
      operands.add(depth == 0 && c.changesArgument && walk.observesArguments() ? inVariable(argument, type) : argument);
    }
    Term term = term(c, operands);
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
    if (kindOf(raw) != 0) return literal(kindOf(raw), raw.isPrimitive());
    Term given = depth > 0 ? null : Members.isOfProgram(raw) ? element(type) : liberty == Liberty.ALIASES ? shared(type) : null;
    if (given != null) return given;
    List<Term> fitting = new ArrayList<>();
    for (Walk.Held one : walk.held)
      if (one.call.callable.result.fits(type, members.key) && walk.mayPass(one, member, receiver)) fitting.add(one.call.result());
    Term made = depth >= DEEPEST || !fitting.isEmpty() && domain.below(4) < (Members.isOfProgram(raw) ? 3 : 1) ? null : created(type, depth + 1);
    if (made != null || !fitting.isEmpty()) return made != null ? made : domain.pick(fitting);
    // A chain of constructors has to end.
    return depth >= DEEPEST && Members.isOfProgram(raw) ? Term.of(Term.Kind.NULL, raw, List.of()) : null;
  }

  private Term literal(char kind, boolean isPrimitive) {
    Value value = offered.isEmpty() || domain.below(2) == 0 ? null : domain.pick(offered);
    if (value != null && value.kind == kind) return Term.literal(value);
    value = domain.draw(kind, isPrimitive);
    passed.add(value.toString());
    return Term.literal(value);
  }

  /** Asks a held object for a list of such objects, such as the legal moves, and takes one of them. */
  private Term element(Typed type) {
    for (Walk.Held one : walk.held) {
      List<Members.Callable> offers = new ArrayList<>(one.members);
      offers.removeIf(c -> !List.class.isAssignableFrom(c.result.raw) || Members.isOfProgram(c.result.raw) || !c.result.argument(0).fits(type, members.key));
      if (offers.isEmpty() || domain.below(3) == 0) continue;
      Term list = call(domain.pick(offers), one.call.result(), 1);
      int size = walk.make(list) ? walk.sizeOfResult() : 0;
      if (size == 0) return null;
      Members.Callable get = new Members.Callable(list.callable.result.as(List.class, members.key), Members.ofJdk(List.class, "get", int.class), members.key);
      Term element = term(get, List.of(list.result(), Term.literal(Value.of('I', domain.below(size)))));
      return walk.make(element) ? element.result() : null;
    }
    return null;
  }

  /** Returns an array or a collection of values that a variable holds. */
  private Term shared(Typed type) {
    for (Term holder : observed)
      if (holder.name.equals(Members.HOLDER) && holder.callable.result.toString().equals(type.toString())) return domain.below(4) > 0 ? holder.result() : null;
    boolean hasValues = type.raw.isArray() ? kindOf(type.raw.getComponentType()) != 0 : type.raw.isAssignableFrom(ArrayList.class) && kindOf(type.argument(0).raw) != 0;
    Term holder = hasValues ? term(new Members.Callable(type), List.of(created(type, 1))) : null;
    if (!walk.make(holder)) return null;
    observed.add(holder);
    return holder.result();
  }

  private Term created(Typed type, int depth) {
    Class<?> raw = type.raw;
    if (raw.isArray()) return container(raw, List.of(new Typed(raw.getComponentType(), List.of())), depth);
    for (Class<?> c : CONTAINERS)
      if (raw.isAssignableFrom(c) && (c != TreeMap.class || kindOf(type.argument(0).raw) != 0))
        return container(c, c == TreeMap.class ? List.of(type.argument(0), type.argument(1)) : List.of(type.argument(0)), depth);
    if (raw == Comparator.class && liberty == Liberty.TIES) return Term.of(Term.Kind.CONSTANT, raw, List.of(Term.literal(Value.of('I', 0))));
    if (raw == Comparator.class)
      return kindOf(type.argument(0).raw) == 0 ? null : call(ofJdk(raw, domain.below(3) == 0 ? "reverseOrder" : "naturalOrder"), null, depth);
    List<Members.Callable> producers = Members.isOfProgram(raw) ? members.producers(type) : List.of();
    if (producers.isEmpty()) return lambda(type, depth);
    if (producers.get(0).owner.raw.getNestHost() != raw.getNestHost() && Members.functionOf(raw) != null && domain.below(2) == 0) {
      Term lambda = lambda(type, depth);
      if (lambda != null) return lambda;
    }
    Term made = call(domain.pick(producers), null, depth);
    if (made == null || depth > 1 || raw.isEnum() || walk.held.isEmpty() || domain.below(2) == 0) return made;
    return walk.make(made) ? made.result() : null;
  }

  private Members.Callable ofJdk(Class<?> owner, String name, Class<?>... parameters) {
    return new Members.Callable(new Typed(owner, List.of()), Members.ofJdk(owner, name, parameters), members.key);
  }

  private Term container(Class<?> of, List<Typed> parts, int depth) {
    Term range = ranges == null || depth > 1 || parts.size() > 1 ? null : ranges.range(of, kindOf(parts.get(0).raw));
    if (range != null) return range;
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
    Term careless = liberty == Liberty.CALLBACKS ? callingBack(type.raw, c.result, depth) : null;
    if (careless != null) return careless;
    if (c.result.raw == void.class) {
      Term list = first == 0 && liberty != Liberty.CALLBACKS ? null : observedList(depth);
      if (list == null) return Term.of(Term.Kind.CONSTANT, type.raw, List.of());
      if (first == 0) return Term.of(Term.Kind.COLLECTS, type.raw, List.of(list.result(), literal('I', false)));
      return Term.of(Term.Kind.COLLECTS, type.raw, List.of(list.result()));
    }
    if (c.result.raw == boolean.class && first != 0 && domain.below(4) > 0)
      return Term.of(Term.Kind.EQUALS, type.raw, List.of(operand(c.parameters.get(0), depth)));
    int last = c.parameters.size() - 1;
    if (last >= 0 && c.parameters.get(last).raw == c.result.raw && m.getParameterTypes()[last] == m.getReturnType() && domain.below(2) == 0)
      return Term.of(Term.Kind.IDENTITY, type.raw, List.of());
    return kindOf(c.result.raw) == 0 ? null : Term.of(Term.Kind.CONSTANT, type.raw, List.of(operand(c.result, depth)));
  }

  /** Returns the call that has made a list for a lambda to fill. The callbacks of a walk share one, which shows their order. */
  private Term observedList(int depth) {
    if (liberty == Liberty.CALLBACKS && !observed.isEmpty()) return observed.get(0);
    Term list = call(ofJdk(ArrayList.class, ""), null, depth);
    if (!walk.make(list)) return null;
    observed.add(list);
    return list;
  }

  /** Returns a call that adds the result of a query to an observed list. */
  private Term reading(Walk.Held on, int depth) {
    List<Members.Callable> queries = new ArrayList<>(on.members);
    queries.removeIf(c -> c.writes || c.result.raw == void.class || kindOf(c.result.raw) == 0 || c.result.raw == Object.class);
    Term query = queries.isEmpty() ? null : call(domain.pick(queries), on.call.result(), depth), list = query == null ? null : observedList(depth);
    return list == null ? null : term(ofJdk(ArrayList.class, "add", Object.class), List.of(list.result(), query));
  }

  /** Returns a lambda that calls a member of the instance: a query, whose result it records, or any other. */
  private Term callingBack(Class<?> type, Typed result, int depth) {
    if (walk.held.isEmpty() || depth > 1 || domain.below(4) == 0 || result.raw != void.class && kindOf(result.raw) == 0) return null;
    Walk.Held on = walk.held.get(0);
    Members.Callable c = on.members.isEmpty() ? null : walk.writerAmong(on.members);
    Term call = domain.below(2) == 0 ? reading(on, depth) : null;
    if (call == null && c != null && !(c.member instanceof Field)) call = call(c, on.call.result(), depth);
    return call == null ? null : Term.of(Term.Kind.CALLS_BACK, type, result.raw == void.class ? List.of(call) : List.of(call, operand(result, depth)));
  }
}
