// SPDX-License-Identifier: Apache-2.0
package driver;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.math.BigInteger;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The values of the JDK that the driver passes to a program. */
final class Values {
  /** The classes that heapsum names as the usual implementations. A caller is trusted to pass no other collection. */
  static final List<Class<?>> COLLECTIONS = List.of(ArrayList.class, LinkedList.class, HashSet.class, ArrayDeque.class, HashMap.class);

  private static final int[] INTS = {0, 0, 0, 0, 1, 1, 1, 2, 3, -1, 7, 100, 100, Integer.MAX_VALUE, Integer.MIN_VALUE};

  private Values() {}

  private static Step make(Ty type, String java, Supplier<Object> value) {
    return new Step(type, java, List.of(), null, (run, inputs) -> value.get());
  }

  private static Step make(Class<?> type, String java, Supplier<Object> value) {
    return make(Ty.of(type), java, value);
  }

  static Step index(int value) {
    return Step.literal(Ty.of(int.class), Integer.toString(value), value);
  }

  static Step primitive(Class<?> type, Random random) {
    int number = INTS[random.nextInt(INTS.length)];
    if (type == int.class) return index(number);
    if (type == short.class || type == byte.class) return Step.literal(Ty.of(type), "(byte) " + number, (byte) number);
    if (type == long.class) return Step.literal(Ty.of(type), number + "L", (long) number);
    if (type == double.class) return Step.literal(Ty.of(type), number + ".0", (double) number);
    if (type == boolean.class) return Step.literal(Ty.of(type), Boolean.toString(number == 0), number == 0);
    if (type == char.class) return Step.literal(Ty.of(type), number == 0 ? "'0'" : "'1'", number == 0 ? '0' : '1');
    throw new IllegalArgumentException("the driver has no values of type " + type);
  }

  /** Returns new steps for the objects that the JDK shares, and for a few fresh ones. */
  static List<Step> objects() {
    return List.of(
        make(String.class, "\"a\"", () -> "a"),
        make(String.class, "\"\"", () -> ""),
        make(String.class, "\"0\"", () -> "0"),
        make(String.class, "new String(\"a\")", () -> new String("a")),
        make(String.class, "\"abcdefghijkl\"", () -> "abcdefghijkl"),
        make(Integer.class, "Integer.valueOf(0)", () -> 0),
        make(Integer.class, "Integer.valueOf(1)", () -> 1),
        make(Integer.class, "Integer.valueOf(-1)", () -> -1),
        make(Integer.class, "Integer.valueOf(Integer.MAX_VALUE)", () -> Integer.MAX_VALUE),
        make(Long.class, "Long.valueOf(0)", () -> 0L),
        make(Long.class, "Long.valueOf(1)", () -> 1L),
        make(Double.class, "Double.valueOf(0)", () -> 0.0),
        make(Character.class, "Character.valueOf('0')", () -> '0'),
        make(Boolean.class, "Boolean.TRUE", () -> true),
        make(Boolean.class, "Boolean.FALSE", () -> false),
        make(Ty.of(Class.class, Ty.of(String.class)), "String.class", () -> String.class),
        make(Ty.of(Class.class, Ty.of(int[].class)), "int[].class", () -> int[].class),
        make(BigInteger.class, "java.math.BigInteger.ZERO", () -> BigInteger.ZERO),
        make(BigInteger.class, "java.math.BigInteger.TEN", () -> BigInteger.TEN),
        make(TimeUnit.class, "java.util.concurrent.TimeUnit.DAYS", () -> TimeUnit.DAYS),
        make(Ty.of(Optional.class, Ty.OBJECT), "Optional.empty()", Optional::empty),
        make(Object.class, "new Object()", Object::new),
        make(StringBuilder.class, "new StringBuilder(\"a\")", () -> new StringBuilder("a")),
        make(AtomicInteger.class, "new java.util.concurrent.atomic.AtomicInteger(1)", () -> new AtomicInteger(1)),
        make(BitSet.class, "new BitSet()", BitSet::new),
        make(Exception.class, "new Exception()", Exception::new),
        make(Exception.class, "new Exception(new Error())", () -> new Exception(new Error())));
  }

  /** Tells whether the value is a string or a box. */
  static boolean isAtom(Object value) {
    return value instanceof Number && value.getClass().getPackageName().equals("java.lang") || value instanceof String
        || value instanceof Boolean || value instanceof Character;
  }

  /** Returns the steps that build a writer or a stream of the type, or none. The first step's object shows what was written. */
  static List<Step> sink(Class<?> type, Random random) {
    if (type == Writer.class || type == PrintWriter.class) {
      Step text = make(StringWriter.class, "new java.io.StringWriter()", StringWriter::new);
      return type == Writer.class ? List.of(text) : List.of(text, new Step(Ty.of(type), "new java.io.PrintWriter(%0)", List.of(text), null,
          (run, inputs) -> new PrintWriter((Writer) inputs[0])));
    }
    if (type != OutputStream.class) return List.of();
    Step bytes = make(ByteArrayOutputStream.class, "new java.io.ByteArrayOutputStream()", ByteArrayOutputStream::new);
    return random.nextBoolean() ? List.of(bytes) : List.of(bytes, new Step(Ty.of(type), "new java.io.BufferedOutputStream(%0)",
        List.of(bytes), null, (run, inputs) -> new BufferedOutputStream((OutputStream) inputs[0])));
  }

  /** Tells whether the value is, and contains, only collections and iterators that heapsum takes for possible inputs. */
  static boolean isUsual(Object value, int depth) {
    if (value == null || depth == 0 || Program.owns(value.getClass())) return true;
    boolean isContainer = value instanceof Collection<?> || value instanceof Map<?, ?> || value instanceof Map.Entry<?, ?>;
    if (value instanceof Iterator<?>) return false;
    if (isContainer && !COLLECTIONS.contains(value.getClass()) && !(value instanceof AbstractMap.SimpleEntry<?, ?>)) return false;
    return Heap.successors(value).stream().allMatch(one -> isUsual(one, depth - 1));
  }

  /** Returns the usual implementations of a collection type. */
  static List<Class<?>> implementations(Class<?> type) {
    if (type == Collection.class || type == Iterable.class) return List.of(ArrayList.class, HashSet.class);
    if (type == Set.class) return List.of(HashSet.class);
    return type == Object.class ? List.of() : COLLECTIONS.stream().filter(type::isAssignableFrom).toList();
  }
}
