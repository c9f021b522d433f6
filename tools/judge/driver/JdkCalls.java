// SPDX-License-Identifier: Apache-2.0
package driver;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws calls of the JDK with their arguments. A method throws if a class has no fitting member. */
final class JdkCalls {
  /** An expression with raw types, which can be evaluated again. `member` is null unless it is a call. */
  record Term(Class<?> type, String java, Callable<Object> value, Executable member, List<Term> parts) {
    Term(Class<?> type, String java, Callable<Object> value) {
      this(type, java, value, null, List.of());
    }

    Stream<Executable> members() {
      return Stream.concat(Stream.ofNullable(member), parts.stream().flatMap(Term::members));
    }
  }

  private static final List<Term> LITERALS = List.of(
      new Term(int.class, "0", () -> 0), new Term(int.class, "1", () -> 1), new Term(int.class, "2", () -> 2),
      new Term(int.class, "-1", () -> -1), new Term(long.class, "0L", () -> 0L), new Term(long.class, "3L", () -> 3L),
      new Term(short.class, "2", () -> (short) 2), new Term(byte.class, "2", () -> (byte) 2), new Term(char.class, "'a'", () -> 'a'),
      new Term(float.class, "0.5f", () -> 0.5f), new Term(double.class, "1.5", () -> 1.5),
      new Term(boolean.class, "true", () -> true), new Term(boolean.class, "false", () -> false),
      new Term(String.class, "\"\"", () -> ""), new Term(String.class, "\"a\"", () -> "a"), new Term(String.class, "\"12\"", () -> "12"),
      new Term(Integer.class, "Integer.valueOf(1)", () -> 1), new Term(DayOfWeek.class, "java.time.DayOfWeek.MONDAY", () -> DayOfWeek.MONDAY),
      new Term(char[].class, "new char[] {'a', 'b'}", () -> new char[] {'a', 'b'}),
      new Term(byte[].class, "new byte[] {65}", () -> new byte[] {65}), new Term(int[].class, "new int[] {2, 1}", () -> new int[] {2, 1}),
      new Term(Object[].class, "new Object[] {\"a\"}", () -> new Object[] {"a"}),
      new Term(List.class, "new ArrayList(List.of(\"a\"))", () -> new ArrayList<>(List.of("a"))),
      new Term(Map.class, "Map.of(\"a\", 1)", () -> Map.of("a", 1)));

  private final JdkApi api;
  private final Random random;
  /** Most arguments of type Object in one experiment are this one, so that lookups and comparisons succeed. */
  private Term favourite;
  private AtomicReference<Callable<Object>> valueOfFavourite;
  private final Map<Class<?>, List<Term>> known = new HashMap<>();

  JdkCalls(JdkApi api, Random random) {
    this.api = api;
    this.random = random;
  }

  void drawFavourite() {
    Class<?> of = pick(api.classes);
    Term drawn = pick(known(known(of).isEmpty() ? Object.class : of));
    AtomicReference<Callable<Object>> value = valueOfFavourite = new AtomicReference<>(drawn.value);
    favourite = new Term(drawn.type, drawn.java, () -> value.get().call());
  }

  /** Changes the value of the favourite in the terms that have it, but not its text. */
  void evaluateFavouriteAs(Callable<Object> value) {
    valueOfFavourite.set(value);
  }

  /** Returns a constant of the class, or a call of one of its constructors and static methods, or a call on that. */
  Term creation(Class<?> of) {
    List<Term> known = known(of);
    if (!known.isEmpty() && random.nextInt(3) == 0) return pick(known);
    Executable one = pick(api.factories(of)), other = pick(api.factories(of));
    Term built = call(other.getParameterCount() == 0 ? other : one, null, 1);  // A method reference can stand for such a call.
    return random.nextInt(4) == 0 ? callOn(built) : built;
  }

  /** Returns the literals and public constants of the type. */
  List<Term> known(Class<?> type) {
    return known.computeIfAbsent(type, key -> Stream.concat(literals(type).stream(), constants(type).stream()).toList());
  }

  /** The operator is a call into the JDK too, but reflection does not list it. */
  private Term concatenation(Term left) {
    Term right = argument(random.nextBoolean() ? String.class : Object.class, 0);
    return new Term(String.class, "(" + cast(String.class, left) + " + " + cast(right.type, right) + ")",
        () -> (String) left.value.call() + right.value.call(), null, List.of(left, right));
  }

  /** Prefers methods that take references, since null, aliases and constants are their special cases. */
  Term callOn(Term receiver) {
    if (receiver.type == String.class && random.nextInt(3) == 0) return concatenation(receiver);
    List<Executable> all = api.methods(receiver.type);
    Executable one = pick(all), other = pick(all);
    return call(references(other) > references(one) ? other : one, receiver, 1);
  }

  private static long references(Executable member) {
    return Stream.of(member.getParameterTypes()).filter(type -> !type.isPrimitive()).count();
  }

  private Term call(Executable member, Term receiver, int depth) {
    Class<?>[] types = member.getParameterTypes();
    List<Term> arguments = Stream.of(types).map(type -> argument(type, depth)).toList();
    String list = IntStream.range(0, types.length).mapToObj(n -> cast(types[n], arguments.get(n))).collect(Collectors.joining(", ", "(", ")"));
    String owner = name(member.getDeclaringClass());
    String head = member instanceof Method ? (receiver == null ? owner : cast(receiver.type, receiver)) + "." + member.getName() : "new " + owner;
    return new Term(JdkApi.resultOf(member), head + list, () -> {
      Object on = receiver == null ? null : receiver.value.call();
      Object[] values = new Object[types.length];
      for (int n = 0; n < values.length; n++) values[n] = arguments.get(n).value.call();
      return member instanceof Method method ? method.invoke(on, values) : ((Constructor<?>) member).newInstance(values);
    }, member, Stream.concat(Stream.ofNullable(receiver), arguments.stream()).toList());
  }

  private Term argument(Class<?> type, int depth) {
    if (!Modifier.isPublic(type.getModifiers())) throw new IllegalStateException("a program cannot name " + type);
    if (!type.isPrimitive() && random.nextInt(5) == 0) return new Term(type, "null", () -> null);
    if (type == Object.class && random.nextInt(4) > 0) return favourite;
    if (type.isAnnotationPresent(FunctionalInterface.class)) return constantFunction(type);
    List<Term> known = known(type);
    if (depth == 0 || type.isPrimitive() || type.isArray() || !known.isEmpty() && random.nextInt(4) > 0) return pick(known);
    Class<?> subtype = pick(api.classes.stream().filter(type::isAssignableFrom).toList());
    return call(pick(api.factories(subtype).stream().filter(one -> type.isAssignableFrom(JdkApi.resultOf(one))).toList()), null, depth - 1);
  }

  private Term constantFunction(Class<?> type) {
    Method only = Stream.of(type.getMethods()).filter(one -> Modifier.isAbstract(one.getModifiers()) && !one.getName().equals("equals"))
        .findFirst().orElseThrow();
    Term result = only.getReturnType() == void.class ? new Term(void.class, "{}", () -> null) : pick(literals(only.getReturnType()));
    String parameters = IntStream.range(0, only.getParameterCount()).mapToObj(n -> "p" + n).collect(Collectors.joining(", "));
    return new Term(type, "(" + parameters + ") -> " + result.java,
        () -> Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, (self, method, given) -> result.value.call()));
  }

  private static List<Term> literals(Class<?> type) {
    return LITERALS.stream().filter(one -> one.type.isArray() ? one.type == type : type.isAssignableFrom(one.type)).toList();
  }

  private List<Term> constants(Class<?> type) {
    if (!api.classes.contains(type)) return List.of();
    return Stream.of(type.getFields()).filter(one -> Modifier.isStatic(one.getModifiers()) && one.getType() == type)
        .sorted(Comparator.comparing(Field::getName)).map(one -> new Term(type, name(type) + "." + one.getName(), () -> one.get(null))).toList();
  }

  private static String cast(Class<?> type, Term term) {
    return "((" + name(type) + ") " + term.java + ")";
  }

  static String name(Class<?> type) {
    return type.getCanonicalName();
  }

  /** Throws if the list is empty. */
  <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
