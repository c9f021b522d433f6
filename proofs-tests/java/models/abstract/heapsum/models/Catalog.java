// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The models, and the classes and methods of the JDK that they stand for. */
final class Catalog {
  /** The models of the classes that a program can name. */
  static final List<Class<?>> PUBLIC = List.of(StringModel.class, StringBuilderModel.class, ArrayListModel.class,
      LinkedListModel.class, HashMapModel.class, LinkedHashMapModel.class, HashSetModel.class,
      LinkedHashSetModel.class, ArrayDequeModel.class, TreeMapModel.class, StringJoinerModel.class);

  private static final Map<Class<?>, Class<?>> MODELS = new HashMap<>();
  private static final Map<Class<?>, Class<?>> ORIGINALS = new HashMap<>();

  static {
    for (Class<?> model : PUBLIC) {
      ORIGINALS.put(model, replacedBy(model).get(0));
      if (model != StringModel.class) MODELS.put(original(model), model);
    }
  }

  private Catalog() {}

  /** Returns all models, with those of views, iterators and entries. */
  static List<Class<?>> all() {
    List<Class<?>> all = new ArrayList<>(PUBLIC);
    for (Class<?> outer : PUBLIC) all.addAll(List.of(outer.getDeclaredClasses()));
    all.addAll(List.of(Table.class.getDeclaredClasses()));
    all.addAll(List.of(Traversal.class, Units.class, SubListCursor.class));
    all.removeIf(type -> !type.isAnnotationPresent(Replaces.class));
    return all;
  }

  static List<Class<?>> replacedBy(Class<?> model) {
    List<Class<?>> all = new ArrayList<>();
    for (String name : model.getAnnotation(Replaces.class).value()) {
      try {
        all.add(Class.forName(name));
      } catch (ClassNotFoundException e) {
        throw new AssertionError(model + " replaces a class that this JDK lacks", e);
      }
    }
    return all;
  }

  static boolean isModel(Class<?> type) { return type.isAnnotationPresent(Replaces.class); }

  /** Returns the JDK's class for a public model, and any other class itself. */
  static Class<?> original(Class<?> type) { return ORIGINALS.getOrDefault(type, type); }

  static Class<?>[] originals(Class<?>[] types) {
    return Arrays.stream(types).map(Catalog::original).toArray(Class<?>[]::new);
  }

  /** Lowering uses no model for code that names such a type, or that calls such a method. */
  private static boolean isSequenced(Class<?> type) { return type.getName().startsWith("java.util.Sequenced"); }

  static boolean isSequenced(Method method) { return method.getName().equals("reversed") || isSequenced(method.getReturnType()); }

  /** Returns the JDK's public types that a program sees above the class or model. */
  static Set<Class<?>> publicTypes(Class<?> type) {
    Set<Class<?>> all = new TreeSet<>(Comparator.comparing(Class::getName));
    if (Modifier.isPublic(type.getModifiers()) && !isSequenced(type)) all.add(original(type));
    if (type.getSuperclass() != null) all.addAll(publicTypes(type.getSuperclass()));
    for (Class<?> above : type.getInterfaces()) all.addAll(publicTypes(above));
    return all;
  }

  static Optional<Method> find(Class<?> type, String name, Class<?>... parameters) {
    try {
      return Optional.of(type.getMethod(name, parameters));
    } catch (NoSuchMethodException e) {
      return Optional.empty();
    }
  }

  /** Returns the method that runs on an object of the model in the place of the JDK's, if there is one. */
  static Optional<Method> inModel(Class<?> model, Method method) {
    List<Class<?>> parameters = new ArrayList<>();
    if (model == StringModel.class && !Modifier.isStatic(method.getModifiers())) parameters.add(String.class);
    for (Class<?> type : method.getParameterTypes()) parameters.add(MODELS.getOrDefault(type, type));
    return find(model, method.getName(), parameters.toArray(Class<?>[]::new))
        .filter(found -> model != StringModel.class || found.getDeclaringClass() == model);
  }

  /** Returns the method of the JDK's class for one that a model declares. */
  static Optional<Method> inOriginal(Class<?> original, Method method) {
    Class<?>[] parameters = originals(method.getParameterTypes());
    Optional<Method> same = find(original, method.getName(), parameters);
    if (same.isPresent() && Modifier.isStatic(same.get().getModifiers())) return same;
    boolean hasReceiver = original == String.class && parameters.length > 0 && parameters[0] == String.class;
    return find(original, method.getName(), Arrays.copyOfRange(parameters, hasReceiver ? 1 : 0, parameters.length));
  }

  static List<Method> declaredBy(Class<?> model) {
    return Arrays.stream(model.getDeclaredMethods()).filter(m -> Modifier.isPublic(m.getModifiers()) && !m.isBridge())
        .sorted(Comparator.comparing(Method::toString)).toList();
  }
}
