// SPDX-License-Identifier: Apache-2.0
package judge;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Measures a state as a report does: the most objects of one class, or the most elements in one array or collection. */
final class Sizes {
  private static final Map<Class<?>, List<Field>> LINKS = new HashMap<>();

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Map<Class<?>, Integer> counts = new HashMap<>();
  private final int zeros;
  private int size;

  private Sizes(int zeros) { this.zeros = zeros; }

  /** So many calls have passed 0, which looks like a blank cell once it is stored. */
  static int of(int zeros, Object... roots) throws IllegalAccessException {
    Sizes all = new Sizes(zeros);
    for (Object root : roots) all.visit(root);
    return all.size;
  }

  /** Returns the length of the arrays of a class in the folder `tables`, and otherwise 0. */
  static int lengthIn(Class<?> subject) {
    try {
      Field length = subject.getDeclaredField("LENGTH");
      length.setAccessible(true);
      return length.getInt(null);
    } catch (ReflectiveOperationException none) {
      return 0;
    }
  }

  private static List<Field> linksOf(Class<?> of) {
    List<Field> links = new ArrayList<>();
    for (Class<?> c = of; c.getClassLoader() != null; c = c.getSuperclass())
      for (Field f : c.getDeclaredFields())
        if (!f.getType().isPrimitive() && !Modifier.isStatic(f.getModifiers()) && f.trySetAccessible()) links.add(f);
    return links;
  }

  private void visit(Object object) throws IllegalAccessException {
    if (object == null || object instanceof Comparable || !seen.add(object)) return;
    if (object instanceof int[] || object instanceof long[] || object instanceof byte[]) {
      visitNumbers(object);
    } else if (object instanceof Object[] slots) {
      visitAll(Arrays.asList(slots));
    } else if (object instanceof Collection<?> elements && object.getClass().getClassLoader() == null) {
      visitAll(elements);
    } else {
      size = Math.max(size, counts.merge(object.getClass(), 1, Integer::sum));
      for (Field link : LINKS.computeIfAbsent(object.getClass(), Sizes::linksOf)) visit(link.get(object));
    }
  }

  private void visitNumbers(Object array) {
    int elements = 0;
    int used = 0;
    for (int n = 0; n < Array.getLength(array); n++)
      if (Array.getLong(array, n) != 0) {
        elements++;
        used = n + 1;
      }
    size = Math.max(size, Math.min(used, elements + zeros));
  }

  private void visitAll(Collection<?> slots) throws IllegalAccessException {
    int elements = 0;
    for (Object one : slots) {
      if (one != null) elements++;
      visit(one);
    }
    size = Math.max(size, elements);
  }
}
