// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads and copies the objects of a subject by reflection. */
final class Fields {
  private static final ClassValue<Map<String, Field>> BY_NAME = new ClassValue<>() {
    @Override
    protected Map<String, Field> computeValue(Class<?> type) {
      Map<String, Field> all = new LinkedHashMap<>();
      for (Field f : type.getDeclaredFields()) {
        f.setAccessible(true);
        all.put(f.getName(), f);
      }
      return all;
    }
  };

  private final Map<Class<?>, Constructor<?>> constructors = new IdentityHashMap<>();

  /** Prepares copies from a subject into its mutant. */
  Fields(Class<?> original, Class<?> mutant) {
    constructors.put(original, mutant.getDeclaredConstructors()[0]);
    for (Class<?> node : original.getDeclaredClasses())
      for (Class<?> twin : mutant.getDeclaredClasses())
        if (twin.getSimpleName().equals(node.getSimpleName())) constructors.put(node, twin.getDeclaredConstructors()[0]);
    constructors.values().forEach(constructor -> constructor.setAccessible(true));
  }

  static boolean has(Object holder, String name) {
    return BY_NAME.get(holder.getClass()).containsKey(name);
  }

  static Object get(Object holder, String name) {
    if (!has(holder, name)) throw new Phrases.Unreadable(name);
    try {
      return BY_NAME.get(holder.getClass()).get(name).get(holder);
    } catch (IllegalAccessException e) {
      throw new AssertionError(e);
    }
  }

  /** Each parameter of the constructor is an int, and gets this number. */
  static Object constructed(Constructor<?> constructor, int number) throws ReflectiveOperationException {
    Object[] arguments = new Object[constructor.getParameterCount()];
    Arrays.fill(arguments, number);
    return constructor.newInstance(arguments);
  }

  /** The copy shares only the elements with the state. */
  Object copyOf(Object state) throws ReflectiveOperationException {
    return copyOf(state, new IdentityHashMap<>());
  }

  private Object copyOf(Object value, Map<Object, Object> copies) throws ReflectiveOperationException {
    if (value instanceof int[] cells) return cells.clone();
    if (value instanceof Object[] cells) return cells.clone();
    if (value == null || !constructors.containsKey(value.getClass())) return value;
    if (copies.containsKey(value)) return copies.get(value);
    Object copy = constructed(constructors.get(value.getClass()), 1);
    copies.put(value, copy);
    for (Field f : BY_NAME.get(copy.getClass()).values()) f.set(copy, copyOf(get(value, f.getName()), copies));
    return copy;
  }
}
