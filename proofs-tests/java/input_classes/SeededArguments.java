// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** Small arguments by their generic types. An abstract collection gets a usual class, as heapsum trusts of callers. */
final class SeededArguments {
  private static final int DEEPEST = 4;

  interface Call {
    Object run() throws ReflectiveOperationException;
  }

  private final Random random;
  private final Set<Object> arbitrary = Collections.newSetFromMap(new IdentityHashMap<>());
  private int depth;

  SeededArguments(Random random) {
    this.random = random;
  }

  /** Returns null if the program throws. */
  static Object attempt(Call call) throws ReflectiveOperationException {
    try {
      return call.run();
    } catch (InvocationTargetException thrown) {
      return null;
    }
  }

  /** The object stands for Object or a type variable, so no signature names its class. */
  boolean isArbitrary(Object o) {
    return arbitrary.contains(o);
  }

  Object[] of(Executable m) throws ReflectiveOperationException {
    Object[] all = new Object[m.getParameterCount()];
    for (int n = 0; n < all.length; n++) all[n] = of(m.getParameters()[n].getParameterizedType());
    return all;
  }

  Object of(Type type) throws ReflectiveOperationException {
    if (type instanceof WildcardType wildcard) return of(wildcard.getUpperBounds()[0]);
    if (type instanceof TypeVariable<?> variable) return of(variable.getBounds()[0]);
    depth++;
    Object made = null;
    if (type instanceof Class<?> c) made = objectOf(c, Object.class, Object.class);
    if (type instanceof ParameterizedType generic) made = objectOf((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
    depth--;
    return made;
  }

  private Object objectOf(Class<?> c, Type... arguments) throws ReflectiveOperationException {
    int n = random.nextInt(5);
    if (c == int.class || c == Integer.class) return n;
    if (c == long.class || c == Long.class) return (long) n;
    if (c == double.class || c == Double.class) return (double) n;
    if (c == boolean.class || c == Boolean.class) return n % 2 == 0;
    if (c.isPrimitive()) return Array.get(Array.newInstance(c, 1), 0);
    if (c == String.class) return "abcd".substring(n);
    if (c.isEnum()) return c.getEnumConstants()[n % c.getEnumConstants().length];
    if (c == Object.class || c == Comparable.class) {
      Object any = new BigInteger(Integer.toString(n));
      arbitrary.add(any);
      return any;
    }
    if (depth > DEEPEST) return null;
    if (!c.isArray()) return c.getClassLoader() == null ? container(c, arguments) : constructed(c);
    Object array = Array.newInstance(c.getComponentType(), n);
    for (int i = 0; i < n; i++) Array.set(array, i, of(c.getComponentType()));
    return array;
  }

  private Object container(Class<?> c, Type[] arguments) throws ReflectiveOperationException {
    if (c == Optional.class) return Optional.ofNullable(of(arguments[0]));
    if (!Iterable.class.isAssignableFrom(c) && !Map.class.isAssignableFrom(c)) return null;
    Object made = Modifier.isAbstract(c.getModifiers())
        ? List.of(new ArrayList<>(), new HashSet<>(), new ArrayDeque<>(), new HashMap<>()).stream().filter(c::isInstance).findFirst().orElse(null)
        : c.getConstructor().newInstance();
    if (made instanceof Collection) attempt(() -> Collection.class.getMethod("add", Object.class).invoke(made, of(arguments[0])));
    if (made instanceof Map) {
      attempt(() -> Map.class.getMethod("put", Object.class, Object.class).invoke(made, of(arguments[0]), of(arguments[1])));
    }
    return made;
  }

  private Object constructed(Class<?> c) throws ReflectiveOperationException {
    List<Constructor<?>> all = new ArrayList<>(List.of(c.getDeclaredConstructors()));
    all.removeIf(one -> Modifier.isPrivate(one.getModifiers()));
    if (all.isEmpty() || Modifier.isAbstract(c.getModifiers())) return null;
    all.sort(Comparator.comparing(Constructor::toString));
    Constructor<?> chosen = all.get(random.nextInt(all.size()));
    chosen.setAccessible(true);
    return attempt(() -> chosen.newInstance(of(chosen)));
  }
}
