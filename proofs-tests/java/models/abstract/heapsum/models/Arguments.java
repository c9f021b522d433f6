// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Draws the arguments of a run's calls. Both runs of a sequence share the values, and each has its own callbacks. */
final class Arguments {
  private static final String UNITS = "aab,, \t=A\u00df\u0130\ud83d\ude00";
  private static final List<String> STRINGS = strings();
  private static final List<String> PARTS = List.of("", "a", "b", ",", " ", "ab", "a,", ".", "(", "\\s+", " *,a?");
  private static final List<String> REGEX_PARTS = List.of("a", "b", ",", "[", "[", "[^", "]", "]", "]", "-", "a-z",
      "z-a", "+", "*", "?", "\\", "\\s", "\\.", "\\b", "[a,]", "[^0-9]", "&&", "^", "{", "}", "(", "|");
  private static final List<String> FORMATS = List.of("", "a", "%s", "%s", "%d", "%n", "%%", "%", "%5s", "%s %d");
  private static final List<Integer> RARE_INTS =
      List.of(39, 40, 41, (int) 'a', (int) ',', 0x1f600, -1234567890, 1 << 30, Integer.MIN_VALUE, Integer.MAX_VALUE);
  private static final List<Object> ELEMENTS =
      List.of(0, 1, 2, 3, 1L, 'a', "a", "b", 0.0, -0.0, Double.NaN, TimeUnit.DAYS, new Object());
  private static final List<Map<?, ?>> IMMUTABLE_MAPS =
      List.of(Map.of(), Map.of(1, "a"), Map.of("a", 1, 2, 2, 1000, 3));
  private static final List<Locale> LOCALES = List.of(Locale.ROOT, new Locale("tr"), new Locale("lt"));

  /** An object whose methods are callbacks. */
  final class Actor {
    @Override
    public boolean equals(Object other) { return run.callback("equals", other) % 2 == 0; }

    @Override
    public int hashCode() { return run.callback("hashCode", null); }

    @Override
    public String toString() { return run.callback("toString", null) == 0 ? null : "actor"; }
  }

  private final Run run;
  private final Actor actor = new Actor();
  private final Map<Class<?>, Object> functions;
  private SplittableRandom random;

  Arguments(Run run) {
    this.run = run;
    functions = Map.of(
        Consumer.class, (Consumer<Object>) a -> run.callback("accept", a),
        IntConsumer.class, (IntConsumer) a -> run.callback("accept", a),
        BiConsumer.class, (BiConsumer<Object, Object>) (a, b) -> run.callback("accept", new Object[] {a, b}),
        Predicate.class, (Predicate<Object>) a -> run.callback("test", a) % 2 == 0,
        Function.class, (Function<Object, Object>) this::applied,
        UnaryOperator.class, (UnaryOperator<Object>) this::applied,
        BiFunction.class, (BiFunction<Object, Object, Object>) (a, b) -> applied(new Object[] {a, b}),
        Comparator.class, (Comparator<Object>) (a, b) -> run.callback("compare", new Object[] {a, b}) - 2,
        IntFunction.class, (IntFunction<Object[]>) Object[]::new);
  }

  private static List<String> strings() {
    Random random = new Random(1);
    List<String> all = new ArrayList<>(List.of("", " ", ",", ",,", "I\u0307"));
    while (all.size() < 200) {
      StringBuilder one = new StringBuilder();
      for (int i = all.size() % 20 == 0 ? 40 : random.nextInt(6); i > 0; i--) {
        one.append(UNITS.charAt(random.nextInt(UNITS.length())));
      }
      all.add(one.toString());
    }
    return all;
  }

  static boolean isValue(Object o) {
    return o instanceof String || o instanceof Number || o instanceof Character || o instanceof Boolean;
  }

  void restart(long seed) { random = new SplittableRandom(seed); }

  int below(int limit) { return random.nextInt(limit); }

  <T> T among(List<T> all) { return all.get(below(all.size())); }

  private Object applied(Object argument) {
    int result = run.callback("apply", argument);
    return result == 0 ? null : result;
  }

  String string() { return among(STRINGS); }

  /** Many are malformed, or match the empty string. */
  String regex() {
    StringBuilder all = new StringBuilder();
    for (int i = below(5); i >= 0; i--) all.append(among(REGEX_PARTS));
    return all.toString();
  }

  /** Two boxes with a large value are equal keys, and not the same object. */
  Object element() {
    int kind = below(16);
    if (kind == 0) return null;
    if (kind == 1) return actor;
    return kind < 5 ? Integer.valueOf(1000 + below(3)) : among(ELEMENTS);
  }

  private Object object(Class<?> type) {
    List<Object> all = run.objectsOf(type);
    return all.isEmpty() ? null : among(all);
  }

  private CharSequence[] parts() {
    CharSequence[] all = new CharSequence[below(4)];
    Arrays.setAll(all, i -> below(6) == 0 ? null : string());
    return all;
  }

  private Object primitive(Class<?> type) {
    if (type == boolean.class) return below(2) == 0;
    if (type == char.class) return UNITS.charAt(below(UNITS.length()));
    if (type == double.class) return among(List.of(0.5, Double.NaN, -Double.MIN_NORMAL));
    if (type == long.class) return among(List.of(0L, -7L, Long.MIN_VALUE));
    if (type == float.class) return among(List.of(0.75f, 0.75f, 0.75f, 4f, 0f, Float.NaN));
    return below(6) == 0 ? among(RARE_INTS) : below(6) - 1;
  }

  /** No collection becomes an element, since the JDK overflows its stack on one that contains itself. */
  Object of(Class<?> type, String method) {
    if (type.isPrimitive()) return primitive(type);
    if (below(16) == 0) return null;
    if (type == String.class && method.matches("split|matches|replaceAll") && below(2) == 0) return regex();
    if (type == String.class && method.equals("format")) return among(FORMATS) + among(FORMATS);
    if (type == Object[].class && method.equals("format")) return new Object[] {element(), element()};
    if (type == Comparator.class && below(2) == 0) return Comparator.naturalOrder();
    if (functions.containsKey(type)) return functions.get(type);
    if (type == String.class || type == CharSequence.class && below(3) > 0) {
      return below(3) > 0 ? among(PARTS) : string();
    }
    if (type == Object.class && method.matches("equals|append|valueOf") && below(2) == 0) {
      return object(among(List.of(Collection.class, Map.class, CharSequence.class)));
    }
    if (type == Object.class) return element();
    if (type == Map.class && below(3) == 0) return among(IMMUTABLE_MAPS);
    if (type == CharSequence[].class) return parts();
    if (type == Iterable.class && below(4) > 0) return Arrays.asList(parts());
    if (type == Locale.class) return among(LOCALES);
    if (type == char[].class) return string().toCharArray();
    if (type == Object[].class) return below(2) == 0 ? new Object[below(6)] : new Integer[] {7, 7, 7, 7, 7, 7};
    return object(type);
  }
}
