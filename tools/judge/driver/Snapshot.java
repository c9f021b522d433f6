// SPDX-License-Identifier: Apache-2.0
package driver;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Describes what a caller can see of some objects without a call of the program. Isomorphic heaps get equal descriptions. */
final class Snapshot {
  private final Map<Object, Integer> numbers = new IdentityHashMap<>();

  private Snapshot() {}

  static List<String> of(Collection<Object> roots) {
    return roots.stream().map(new Snapshot()::describe).toList();
  }

  private String describe(Object value) {
    if (value instanceof Heap.Content content) return String.valueOf(content.value());
    if (value == null || Values.isAtom(value) || value instanceof Class<?>) return String.valueOf(value);
    if (value == System.out || value == System.err) return value == System.out ? "System.out" : "System.err";
    // A JVM may share the object of a lambda, or allocate it anew.
    if (value.getClass().isSynthetic()) return "lambda";
    Integer known = numbers.putIfAbsent(value, numbers.size());
    if (known != null) return "#" + known;
    if (!Program.owns(value.getClass())) return Heap.successors(value).stream().map(this::describe).toList().toString();
    List<String> fields = new ArrayList<>();
    for (Class<?> type = value.getClass(); Program.owns(type); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        int flags = field.getModifiers();
        if (field.isSynthetic() || Modifier.isStatic(flags) || !Ty.isVisible(flags, type)) continue;
        fields.add(field.getName() + "=" + describe(Heap.read(field, value)));
      }
    }
    return value.getClass().getSimpleName() + fields;
  }
}
