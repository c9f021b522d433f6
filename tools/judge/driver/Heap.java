// SPDX-License-Identifier: Apache-2.0
package driver;

import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Reads the heap to evaluate facts. It runs no code of the program, and nothing that it reads becomes an argument. */
final class Heap {
  /** A value that is compared by content. */
  record Content(Object value) {}

  private static final Object UNSAFE;
  private static final Method IS_UNINITIALISED;

  static {
    // Java has no public way to ask whether a class is initialised without initialising it.
    try {
      Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
      UNSAFE = type.getMethod("getUnsafe").invoke(null);
      IS_UNINITIALISED = type.getMethod("shouldBeInitialized", Class.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private Heap() {}

  static boolean isInitialised(Class<?> type) throws ReflectiveOperationException {
    return !(Boolean) IS_UNINITIALISED.invoke(UNSAFE, type);
  }

  static Object read(Field field, Object owner) {
    field.setAccessible(true);
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the fields or elements of an object. Primitive values come as Content. */
  static List<Object> successors(Object object) {
    List<Object> all = new ArrayList<>();
    for (Class<?> type = object.getClass(); Program.owns(type); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())) continue;
        all.add(field.getType().isPrimitive() ? new Content(read(field, object)) : read(field, object));
      }
    }
    if (Program.owns(object.getClass())) return all;
    try {
      if (object instanceof Object[] array) Collections.addAll(all, array);
      else if (object instanceof Map<?, ?> map) map.forEach((key, value) -> Collections.addAll(all, key, value));
      else if (object instanceof Map.Entry<?, ?> entry) Collections.addAll(all, entry.getKey(), entry.getValue());
      else if (object instanceof Collection<?> elements) elements.forEach(one -> all.add(isMapEntry(one) ? null : one));
      else if (object instanceof Optional<?> optional) all.add(optional.orElse(null));
      else if (object instanceof AtomicReference<?> reference) all.add(reference.get());
      else if (object instanceof Throwable thrown) all.add(thrown.getCause());
      else if (object instanceof ByteArrayOutputStream bytes) all.add(new Content(Arrays.toString(bytes.toByteArray())));
      else if (object instanceof StringBuilder || object instanceof StringWriter || object instanceof AtomicInteger || object instanceof BitSet) {
        all.add(new Content(object.toString()));
      } else if (object.getClass().isArray()) {
        for (int i = 0; i < Array.getLength(object); i++) all.add(new Content(Array.get(object, i)));
      }
    } catch (ConcurrentModificationException | NoSuchElementException | IndexOutOfBoundsException e) {
      // A view of a view does not always notice that its collection has changed.
      all.add(new Content("stale view"));
    }
    return all;
  }

  /** A view of a map may allocate its entries anew in each iteration. */
  private static boolean isMapEntry(Object value) {
    return value instanceof Map.Entry<?, ?> && !Ty.isVisible(value.getClass());
  }

  /** Returns the roots and the successors of every object that they reach, in a fixed order. */
  static List<Object> reach(List<Object> roots) {
    List<Object> all = new ArrayList<>(roots);
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int i = 0; i < all.size(); i++) {
      Object one = all.get(i);
      if (one != null && !(one instanceof Content) && seen.add(one)) all.addAll(successors(one));
    }
    return all;
  }

  static boolean areSame(List<Object> before, List<Object> after) {
    if (before.size() != after.size()) return false;
    for (int i = 0; i < before.size(); i++) {
      Object one = before.get(i);
      if (one != after.get(i) && !(one instanceof Content && one.equals(after.get(i)))) return false;
    }
    return true;
  }
}
