// SPDX-License-Identifier: Apache-2.0
package judge;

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
  private int size;

  private Sizes() {}

  static int of(Object... roots) throws IllegalAccessException {
    Sizes all = new Sizes();
    for (Object root : roots) all.visit(root);
    return all.size;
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
    if (object instanceof int[] numbers) {
      int used = numbers.length;
      while (used > 0 && numbers[used - 1] == 0) used--;
      size = Math.max(size, used);
    } else if (object instanceof Object[] slots) {
      visitAll(Arrays.asList(slots));
    } else if (object instanceof Collection<?> elements && object.getClass().getClassLoader() == null) {
      visitAll(elements);
    } else {
      size = Math.max(size, counts.merge(object.getClass(), 1, Integer::sum));
      for (Field link : LINKS.computeIfAbsent(object.getClass(), Sizes::linksOf)) visit(link.get(object));
    }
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
