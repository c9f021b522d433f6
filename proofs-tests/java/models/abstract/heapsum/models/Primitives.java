// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The primitives for a JVM, in the place of those of src/java/models/abstract. Each returns only what its description there
 * allows. Among those results it prefers what the JDK's run of the same step suggests.
 */
final class Primitives {
  private static final int FEW = 32;

  private record Cell(int row, int index) {}

  private static final class Owned {
    final Map<Cell, Object> cells = new HashMap<>();
    final Set<Integer> marks = new LinkedHashSet<>();
    List<Object> suggestedOrder = List.of();
  }

  private static final Map<Object, Owned> OWNERS = new IdentityHashMap<>();
  private static final List<List<Integer>> ORDERS = new ArrayList<>();
  private static final Map<Object, Integer> VALUE_NAMES = new HashMap<>();
  private static final Map<Object, Integer> OBJECT_NAMES = new IdentityHashMap<>();
  private static Step step;

  private Primitives() {}

  static void forgetAll() {
    OWNERS.clear();
    ORDERS.clear();
    VALUE_NAMES.clear();
    OBJECT_NAMES.clear();
  }

  static void follow(Step current) {
    step = current;
    step.choices().rewind();
  }

  static void suggestOrder(Object owner, List<Object> keys) { owned(owner).suggestedOrder = keys; }

  private static Owned owned(Object owner) { return OWNERS.computeIfAbsent(owner, unused -> new Owned()); }

  static Error refuse(String reason) { throw new Stop(Stop.Kind.REFUSED, reason); }

  static void assume(boolean condition) {
    if (!condition) throw new Stop(Stop.Kind.DIFFERS, "an assumption is false");
  }

  static boolean anyBoolean() { return step.choices().among(List.of(false, true)); }

  static int anyInt(int least, int greatest) {
    Set<Integer> all = new LinkedHashSet<>(step.valuesOf(Integer.class));
    step.valuesOf(Character.class).forEach(c -> all.add((int) c));
    if ((long) greatest - least < FEW) IntStream.rangeClosed(least, greatest).forEach(all::add);
    return step.choices().among(all.stream().filter(n -> least <= n && n <= greatest).toList());
  }

  static long anyLong() { return step.choices().among(step.valuesOf(Long.class)); }

  static boolean isLiteral(String s) { return true; }

  static String anyString() { return step.choices().among(step.valuesOf(String.class)); }

  static String[] anyStrings() {
    String[] all = step.choices().among(step.valuesOf(String[].class)).clone();
    for (String one : all) assume(one != null);
    return all;
  }

  static int length(String s) { return s.length(); }

  static char unit(String s, int index) {
    if (index < 0 || index >= s.length()) throw new AssertionError("a model reads a unit outside a string");
    return s.charAt(index);
  }

  static String stringOf(char unit) { return new String(new char[] {unit}); }

  static boolean occursAt(String s, String part, int offset) {
    return offset >= 0 && offset <= s.length() - part.length()
        && IntStream.range(0, part.length()).allMatch(i -> s.charAt(offset + i) == part.charAt(i));
  }

  private static IntStream offsets(String s, String part) {
    return IntStream.rangeClosed(0, s.length()).filter(offset -> occursAt(s, part, offset));
  }

  static int firstOffset(String s, String part, int from) {
    return offsets(s, part).filter(offset -> offset >= from).min().orElse(-1);
  }

  static int lastOffset(String s, String part, int from) {
    return offsets(s, part).filter(offset -> offset <= from).max().orElse(-1);
  }

  static char[] unitsOf(String s) { return s.toCharArray(); }

  static boolean hasOnlyIdentity(Object o) {
    try {
      return !(o instanceof Comparable)
          && o.getClass().getMethod("equals", Object.class).getDeclaringClass() == Object.class
          && o.getClass().getMethod("hashCode").getDeclaringClass() == Object.class;
    } catch (NoSuchMethodException e) {
      throw new AssertionError(e);
    }
  }

  static int name(Object key) {
    Map<Object, Integer> names = Arguments.isValue(key) ? VALUE_NAMES : OBJECT_NAMES;
    return names.computeIfAbsent(key, unused -> VALUE_NAMES.size() + OBJECT_NAMES.size());
  }

  static Object[] pairsOf(Object map) {
    if (map.getClass() != Map.of().getClass() && map.getClass() != Map.of(0, 0).getClass()) return null;
    List<Object> all = new ArrayList<>(Collections.nCopies(2, null));
    ((Map<?, ?>) map).forEach((key, value) -> Collections.addAll(all, key, value));
    return all.toArray();
  }

  @SuppressWarnings("unchecked")
  static <T> T cell(Object owner, int row, int index) {
    Map<Cell, Object> cells = owned(owner).cells;
    Cell cell = new Cell(row, index);
    if (!cells.containsKey(cell)) throw new Stop(Stop.Kind.DIFFERS, "a model reads a cell that it has not written");
    return (T) cells.get(cell);
  }

  static void setCell(Object owner, int row, int index, Object value) {
    owned(owner).cells.put(new Cell(row, index), value);
  }

  static void copyCells(Object from, int fromIndex, Object to, int toIndex, int count) {
    Object[] copied = new Object[count];
    for (int i = 0; i < count; i++) copied[i] = cell(from, 0, fromIndex + i);
    for (int i = 0; i < count; i++) setCell(to, 0, toIndex + i, copied[i]);
  }

  static boolean isMarked(Object owner, int index) { return owned(owner).marks.contains(index); }

  static void setMark(Object owner, int index, boolean isMarked) {
    if (isMarked) owned(owner).marks.add(index);
    else owned(owner).marks.remove(index);
  }

  static void clearMarks(Object owner) { owned(owner).marks.clear(); }

  static int anyOrder(Object owner) {
    Set<Integer> order = new LinkedHashSet<>();
    for (Object key : owned(owner).suggestedOrder) order.add(name(key));
    order.retainAll(owned(owner).marks);
    order.addAll(owned(owner).marks);
    ORDERS.add(List.copyOf(order));
    return ORDERS.size() - 1;
  }

  static int indexAt(int order, int position) {
    assume(position < ORDERS.get(order).size());
    return ORDERS.get(order).get(position);
  }
}
