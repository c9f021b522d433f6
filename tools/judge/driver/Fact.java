// SPDX-License-Identifier: Apache-2.0
package driver;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** A fact that heapsum calls proved. */
record Fact(String owner, String predicate, String condition) {
  /**
   * Tells whether the fact holds now.
   *
   * @param objects the objects whose constructors have returned
   * @param snapshots what each immutable field reached when it was first seen
   * @throws IllegalArgumentException if the driver cannot evaluate the fact
   */
  boolean holds(ClassLoader loader, List<Object> objects, Map<Fact, List<Object>> snapshots) throws ReflectiveOperationException {
    Class<?> type = Class.forName(owner, false, loader);
    if (predicate.equals("immutable")) {
      Field field = type.getDeclaredField(condition);
      if (!Heap.isInitialised(type)) return true;
      Object value = Heap.read(field, null);
      List<Object> now = Heap.reach(Collections.singletonList(field.getType().isPrimitive() ? new Heap.Content(value) : value));
      return Heap.areSame(snapshots.computeIfAbsent(this, unused -> now), now);
    }
    // The report does not state the checks that such a field has passed. They last only if it does not change.
    if (predicate.equals("constructed")) return isUnchanged(type.getDeclaredField(condition), objects, snapshots);
    Condition parsed = Condition.parse(condition);
    if (predicate.equals("static-invariant")) return !Heap.isInitialised(type) || parsed.holds(Condition.fields(type, null));
    if (!predicate.equals("invariant")) throw new IllegalArgumentException("unknown predicate");
    return !Heap.isInitialised(type)
        || objects.stream().filter(type::isInstance).allMatch(one -> parsed.holds(Condition.fields(type, one)));
  }

  /** Tells whether the field of each object has the value that it was first seen with. The snapshot has such pairs. */
  private boolean isUnchanged(Field field, List<Object> objects, Map<Fact, List<Object>> snapshots) {
    List<Object> pairs = snapshots.computeIfAbsent(this, unused -> new ArrayList<>());
    for (Object object : objects.stream().filter(field.getDeclaringClass()::isInstance).toList()) {
      int at = 0;
      while (at < pairs.size() && pairs.get(at) != object) at += 2;
      Object now = Heap.read(field, object);
      if (at == pairs.size()) Collections.addAll(pairs, object, now);
      if (field.getType().isPrimitive() ? !now.equals(pairs.get(at + 1)) : now != pairs.get(at + 1)) return false;
    }
    return true;
  }

  @Override
  public String toString() {
    return String.join("\t", owner, predicate, condition);
  }
}
