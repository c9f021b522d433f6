// SPDX-License-Identifier: Apache-2.0
package driver;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A boolean Java or JML expression over named values. Its arithmetic is unbounded. */
final class Condition {
  /** The value of an integral type. A reference to a BigInteger is not one. */
  record Whole(BigInteger value) {}

  private interface Term extends Function<Map<String, Object>, Object> {}

  /** A null dereference, an index out of bounds or a division by zero, which makes the condition false. */
  private static final class Undefined extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  static final String OLD = "\\old ";
  private static final Pattern TOKEN = Pattern.compile("\\\\?[\\w$]+(?:\\[\\])*|==>|[=!<>]=|&&|\\|\\||\\S");
  private static final List<List<String>> LEVELS = List.of(List.of("==>"), List.of("||"), List.of("&&"), List.of("==", "!="),
      List.of("<", "<=", ">", ">=", "instanceof"), List.of("+", "-"), List.of("*", "/", "%"));
  private static final Map<String, Condition> PARSED = new HashMap<>();

  private final Deque<String> tokens;
  private final Term term;
  private String prefix = "";

  private Condition(String text) {
    tokens = new ArrayDeque<>(TOKEN.matcher(text).results().map(MatchResult::group).toList());
    tokens.add("<end>");
    term = binary(0);
    expect("<end>");
  }

  /** Throws IllegalArgumentException if the text is outside the grammar. */
  static Condition parse(String text) {
    return PARSED.computeIfAbsent(text, Condition::new);
  }

  /** Throws IllegalArgumentException for an unknown name or an operand of a wrong type. */
  boolean holds(Map<String, Object> values) {
    try {
      return truth(term.apply(values));
    } catch (Undefined e) {
      return false;
    }
  }

  static Object number(Object boxed) {
    if (boxed instanceof Character letter) return new Whole(BigInteger.valueOf(letter));
    boolean isWhole = boxed instanceof Integer || boxed instanceof Long || boxed instanceof Short || boxed instanceof Byte;
    return isWhole ? new Whole(BigInteger.valueOf(((Number) boxed).longValue())) : boxed;
  }

  /** Returns the fields of a class and its superclasses by name; only the static ones if the object is null. */
  static Map<String, Object> fields(Class<?> owner, Object object) {
    Map<String, Object> values = new HashMap<>();
    if (object != null) values.put("this", object);
    for (Class<?> type = owner; type != null && Program.owns(type); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (values.containsKey(field.getName()) || object == null && !Modifier.isStatic(field.getModifiers())) continue;
        Object value = Heap.read(field, object);
        values.put(field.getName(), field.getType().isPrimitive() ? number(value) : value);
      }
    }
    return values;
  }

  private boolean accept(String token) {
    return token.equals(tokens.peek()) && tokens.poll() != null;
  }

  private void expect(String token) {
    if (!accept(token)) throw new IllegalArgumentException("unexpected " + tokens.peek());
  }

  private String name() {
    if (!tokens.peek().matches("\\\\?[\\w$].*")) throw new IllegalArgumentException("unexpected " + tokens.peek());
    return tokens.poll();
  }

  private Term binary(int level) {
    if (level == LEVELS.size()) return unary();
    Term all = binary(level + 1);
    while (LEVELS.get(level).contains(tokens.peek())) {
      String operator = tokens.poll();
      all = operator.equals("instanceof") ? instanceTest(all) : combine(operator, all, binary(level == 0 ? 0 : level + 1));
    }
    return all;
  }

  private Term instanceTest(Term operand) {
    StringBuilder name = new StringBuilder(name());
    while (accept(".")) name.append('.').append(name());
    String wanted = name.toString().replace('$', '.');
    return values -> operand.apply(values) != null && isSubtype(operand.apply(values).getClass(), wanted);
  }

  private static boolean isSubtype(Class<?> type, String wanted) {
    if (type == null) return false;
    if (wanted.equals("java.lang.Object")) return !type.isPrimitive();
    if (type.getTypeName().replace('$', '.').equals(wanted)) return true;
    if (type.isArray() && wanted.endsWith("[]")) return isSubtype(type.getComponentType(), wanted.substring(0, wanted.length() - 2));
    return isSubtype(type.getSuperclass(), wanted) || List.of(type.getInterfaces()).stream().anyMatch(one -> isSubtype(one, wanted));
  }

  private static Term combine(String operator, Term left, Term right) {
    return switch (operator) {
      case "==>" -> values -> !truth(left.apply(values)) || truth(right.apply(values));
      case "||" -> values -> truth(left.apply(values)) || truth(right.apply(values));
      case "&&" -> values -> truth(left.apply(values)) && truth(right.apply(values));
      case "==" -> values -> areEqual(left.apply(values), right.apply(values));
      case "!=" -> values -> !areEqual(left.apply(values), right.apply(values));
      default -> values -> arithmetic(operator, whole(left.apply(values)), whole(right.apply(values)));
    };
  }

  private static Object arithmetic(String operator, BigInteger a, BigInteger b) {
    if ("/%".contains(operator) && b.signum() == 0) throw new Undefined();
    return switch (operator) {
      case "<" -> a.compareTo(b) < 0;
      case "<=" -> a.compareTo(b) <= 0;
      case ">" -> a.compareTo(b) > 0;
      case ">=" -> a.compareTo(b) >= 0;
      case "+" -> new Whole(a.add(b));
      case "-" -> new Whole(a.subtract(b));
      case "*" -> new Whole(a.multiply(b));
      case "/" -> new Whole(a.divide(b));
      default -> new Whole(a.remainder(b));
    };
  }

  private static boolean areEqual(Object a, Object b) {
    if (a instanceof Whole || b instanceof Whole) return whole(a).equals(whole(b));
    return a instanceof Boolean ? a.equals(b) : a == b;
  }

  private static boolean truth(Object value) {
    if (value instanceof Boolean truth) return truth;
    throw new IllegalArgumentException("an operand is not boolean");
  }

  private static BigInteger whole(Object value) {
    if (value == null) throw new Undefined();
    if (number(value) instanceof Whole whole) return whole.value();
    throw new IllegalArgumentException("an operand is not an integer");
  }

  private Term unary() {
    if (accept("!")) {
      Term operand = unary();
      return values -> !truth(operand.apply(values));
    }
    if (accept("-")) return combine("-", values -> number(0), unary());
    Term all = primary();
    while (accept(".")) {
      Term object = all;
      String field = name();
      if (field.startsWith("contains") && accept("(")) {
        expect("null");
        expect(")");
        all = values -> containsNull(object.apply(values), field);
      } else {
        all = values -> select(object.apply(values), field);
      }
    }
    if (!accept("[")) return all;
    Term array = all;
    Term index = binary(0);
    expect("]");
    return values -> element(array.apply(values), whole(index.apply(values)).intValueExact());
  }

  /** Iterates, since some collections refuse to be asked for null. */
  private static boolean containsNull(Object container, String method) {
    Object elements = container instanceof Map<?, ?> map ? method.equals("containsKey") ? map.keySet() : map.values() : container;
    if (elements == null) return false;
    for (Object one : (Iterable<?>) elements) if (one == null) return true;
    return false;
  }

  private static Object element(Object array, int index) {
    if (array == null || index < 0 || index >= Array.getLength(array)) throw new Undefined();
    return number(Array.get(array, index));
  }

  private static Object select(Object object, String field) {
    if (object == null) throw new Undefined();
    if (object.getClass().isArray() && field.equals("length")) return number(Array.getLength(object));
    return lookUp(fields(object.getClass(), object), field);
  }

  private static Object lookUp(Map<String, Object> values, String name) {
    if (!values.containsKey(name)) throw new IllegalArgumentException("unknown name " + name);
    return values.get(name);
  }

  private Term primary() {
    String outer = prefix;
    if (accept("\\old")) prefix = OLD;
    if (accept("(")) {
      Term inner = binary(0);
      expect(")");
      prefix = outer;
      return inner;
    }
    String word = name();
    if (word.matches("\\d+")) return values -> new Whole(new BigInteger(word));
    if (word.equals("null")) return values -> null;
    if (word.equals("true") || word.equals("false")) return values -> Boolean.valueOf(word);
    return values -> lookUp(values, outer + word);
  }
}
