// SPDX-License-Identifier: Apache-2.0
package driver;

import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A static type with its type arguments, so that the driver makes only calls that javac accepts without a warning. */
record Ty(Class<?> raw, List<Ty> arguments, boolean isWildcard) {
  static final Ty OBJECT = of(Object.class);
  static final Ty NULL = of(Void.class);
  static final Ty ANY = new Ty(Object.class, List.of(), true);

  static Ty of(Class<?> raw, Ty... arguments) {
    return new Ty(raw, List.of(arguments), false);
  }

  /** Returns the class with the same type for each of its type parameters. */
  static Ty filled(Class<?> raw, Ty argument) {
    return new Ty(raw, Arrays.stream(raw.getTypeParameters()).map(unused -> argument).toList(), false);
  }

  /** Substitutes type variables. A variable without a binding is Object. */
  static Ty resolve(Type type, Map<Type, Ty> bindings) {
    if (type instanceof Class<?> raw) return filled(raw, ANY);
    if (type instanceof TypeVariable<?>) return bindings.getOrDefault(type, OBJECT);
    if (type instanceof WildcardType wildcard && wildcard.getLowerBounds().length == 0) {
      Ty bound = resolve(wildcard.getUpperBounds()[0], bindings);
      return new Ty(bound.raw, bound.arguments, true);
    }
    if (type instanceof ParameterizedType generic) {
      return new Ty((Class<?>) generic.getRawType(),
          Arrays.stream(generic.getActualTypeArguments()).map(one -> resolve(one, bindings)).toList(), false);
    }
    throw new IllegalArgumentException("the driver does not support the type " + type);
  }

  /** Tells whether a class of package p can name the class. */
  static boolean isVisible(Class<?> type) {
    if (type.isArray()) return isVisible(type.getComponentType());
    return type.getCanonicalName() != null && isVisible(type.getModifiers(), type)
        && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
  }

  static boolean isVisible(int modifiers, Class<?> owner) {
    return Modifier.isPublic(modifiers) || !Modifier.isPrivate(modifiers) && owner.getPackageName().equals("p");
  }

  Ty bound() {
    return new Ty(raw, arguments, false);
  }

  Map<Type, Ty> bindings() {
    Map<Type, Ty> all = new HashMap<>();
    for (int i = 0; i < arguments.size(); i++) all.put(raw.getTypeParameters()[i], arguments.get(i));
    return all;
  }

  /** Returns this type and all its supertypes, subtypes first. */
  List<Ty> supertypes() {
    List<Ty> all = new ArrayList<>(List.of(this));
    if (raw.getGenericSuperclass() != null) all.addAll(resolve(raw.getGenericSuperclass(), bindings()).supertypes());
    for (Type face : raw.getGenericInterfaces()) all.addAll(resolve(face, bindings()).supertypes());
    return all;
  }

  boolean isAssignableTo(Ty wanted) {
    if (!wanted.raw.isAssignableFrom(raw)) return false;
    if (wanted.arguments.isEmpty()) return true;
    Ty same = supertypes().stream().filter(one -> one.raw == wanted.raw).findFirst().orElseThrow();
    for (int i = 0; i < wanted.arguments.size(); i++) {
      Ty has = same.arguments.get(i);
      Ty needs = wanted.arguments.get(i);
      if (!(needs.isWildcard ? has.isAssignableTo(needs) : has.equals(needs))) return false;
    }
    return true;
  }

  @Override
  public String toString() {
    if (equals(ANY)) return "?";
    String name = raw.getCanonicalName().replaceFirst("^(p|java\\.lang|java\\.util)\\.(?=[A-Z])", "");
    return (isWildcard ? "? extends " : "") + name
        + (arguments.isEmpty() ? "" : arguments.stream().map(Ty::toString).collect(Collectors.joining(", ", "<", ">")));
  }
}
