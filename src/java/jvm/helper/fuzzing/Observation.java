import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Collection;

/** Turns a result into a value that a test can assert. jvm/draws.hpp lists the kinds. */
final class Observation {
  private static final int LONGEST = 200;
  static final Value OBJECT = new Value('O', 0, "");
  static final Value NOTHING = new Value('V', 0, "");

  static Value of(Object o) {
    if (o == null) return new Value('N', 0, "");
    if (o instanceof Boolean b) return Value.of('Z', b ? 1 : 0);
    if (o instanceof Character c) return Value.of('C', (int) c);
    if (o instanceof Byte n) return Value.of('B', n);
    if (o instanceof Short n) return Value.of('S', n);
    if (o instanceof Integer n) return Value.of('I', n);
    if (o instanceof Long n) return Value.of('J', n);
    if (o instanceof Float n) return Value.of('F', n);
    if (o instanceof Double n) return Value.of('D', n);
    if (o instanceof String text) return ofText('L', text);
    try {
      if (!o.getClass().isArray())
        return o.getClass().getMethod("toString").getDeclaringClass() == Object.class ? OBJECT : ofText('T', o.toString());
      if (Array.getLength(o) > LONGEST) return OBJECT;
      String nested = Arrays.deepToString(new Object[] {o});
      return ofText('[', nested.substring(1, nested.length() - 1));
    } catch (Throwable e) {
      return OBJECT;
    }
  }

  /** Shows only numbers, strings and arrays of numbers, so it runs no code of the program. */
  static Value plain(Object o) {
    if (o == null || o instanceof String || o instanceof Boolean || o instanceof Character) return of(o);
    Class<?> c = o.getClass();
    return (c.isArray() ? c.getComponentType().isPrimitive() : o instanceof Number && c.getClassLoader() == null) ? of(o) : OBJECT;
  }

  private static Value ofText(char kind, String text) {
    return text.length() > LONGEST || text.contains(Fuzzer.DRIVER) ? OBJECT : new Value(kind, 0, text);
  }

  /** The result is not null, false, zero or empty. This runs no code of the program. */
  static boolean isTelling(Object o) {
    if (o == null || o.getClass().isArray()) return o != null && Array.getLength(o) > 0;
    if (o.getClass().getClassLoader() != null) return true;
    if (o instanceof Number n) return n.doubleValue() > 0;
    if (o instanceof java.util.ArrayList || o instanceof java.util.HashSet) return !((Collection<?>) o).isEmpty();
    return !o.equals(false) && !o.equals("");
  }
}
