// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the supertypes and the method tables of the models with the JDK's, by reflection. */
final class MethodTables {
  /** Java 21 or 25 overrides these, and the models inherit the defaults. The sequences show that both have the same outcomes. */
  private static final Set<String> AS_BY_DEFAULT = Set.of("ArrayList.getFirst", "ArrayList.getLast", "ArrayList.addFirst",
      "ArrayList.addLast", "ArrayList.removeFirst", "ArrayList.removeLast", "SubList.sort", "TreeMap.putFirst", "TreeMap.putLast");

  private final Class<?> model;
  private final Class<?> original;
  private final List<String> faults;

  private MethodTables(Class<?> model, Class<?> original, List<String> faults) {
    this.model = model;
    this.original = original;
    this.faults = faults;
  }

  static List<String> faults() {
    List<String> faults = new ArrayList<>();
    for (Class<?> model : Catalog.all()) {
      for (Class<?> original : Catalog.replacedBy(model)) {
        MethodTables tables = new MethodTables(model, original, faults);
        tables.checkSupertypes();
        tables.checkInheritedMethods();
        tables.checkDeclaredMembers();
      }
    }
    return faults;
  }

  private void fault(String what) { faults.add(model.getName() + " for " + original.getName() + ": " + what); }

  /** StringModel has no objects. A subclass of any other model would see other calls than one of the JDK's class. */
  private void checkSupertypes() {
    if (!Modifier.isFinal(model.getModifiers()) && !model.isSealed()) fault("it may have subclasses");
    if (model != StringModel.class && !Catalog.publicTypes(model).equals(Catalog.publicTypes(original))) {
      fault("it has other supertypes: " + Catalog.publicTypes(model));
    }
  }

  /** Returns whether the JDK's class inherits the method from a type that the model does not replace. */
  private boolean isShared(Method method) {
    Class<?> owner = method.getDeclaringClass();
    return owner != original && (owner.isAssignableFrom(model) || model == StringModel.class);
  }

  /** Where the JDK's class overrides a method with a body, the model must too. */
  private void checkInheritedMethods() {
    for (Class<?> above : Catalog.publicTypes(original)) {
      for (Method inherited : above.getDeclaredMethods()) {
        int flags = inherited.getModifiers();
        if (above == original || !Modifier.isPublic(flags) || Modifier.isStatic(flags)) continue;
        if (Modifier.isAbstract(flags) || Catalog.isSequenced(inherited)) continue;
        if (AS_BY_DEFAULT.contains(original.getSimpleName() + "." + inherited.getName())) continue;
        Method real = Catalog.find(original, inherited.getName(), inherited.getParameterTypes()).orElseThrow();
        Optional<Method> modelled = Catalog.inModel(model, real).filter(m -> Catalog.isModel(m.getDeclaringClass()));
        boolean standsIn = above.isAssignableFrom(model) || model == StringModel.class;
        if (standsIn && !isShared(real) && modelled.isEmpty()) fault("it inherits " + inherited);
      }
    }
  }

  /** A model declares only what the JDK's class does. Inherited bytecode runs as it is. */
  private void checkDeclaredMembers() {
    for (Method method : Catalog.declaredBy(model)) {
      Optional<Method> real = Catalog.inOriginal(original, method);
      if (real.isEmpty() || isShared(real.get())) fault("the JDK's class does not declare " + method);
      else if (!isResultOf(method, real.get())) fault("the JDK has another result than " + method);
    }
    Set<List<Class<?>>> constructors = Arrays.stream(original.getConstructors())
        .map(constructor -> List.of(constructor.getParameterTypes())).collect(Collectors.toSet());
    for (Constructor<?> constructor : model.getConstructors()) {
      if (!constructors.contains(List.of(constructor.getParameterTypes()))) fault("the JDK lacks " + constructor);
    }
  }

  /** A program calls a method of a class that is not public only through a supertype. */
  private boolean isResultOf(Method modelled, Method real) {
    return !Modifier.isPublic(original.getModifiers())
        || Catalog.original(modelled.getReturnType()) == real.getReturnType();
  }
}
