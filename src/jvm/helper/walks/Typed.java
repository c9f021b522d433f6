// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.List;

/** A class with its type arguments. A walk binds each free type variable to its class of keys, if the bounds allow that. */
final class Typed {
  final Class<?> raw;
  final List<Typed> arguments;

  Typed(Class<?> raw, List<Typed> arguments) {
    this.raw = raw;
    this.arguments = arguments;
  }

  /** Returns the class with keys for all its type parameters. */
  static Typed of(Class<?> raw, Class<?> key) {
    List<Typed> all = new ArrayList<>();
    for (TypeVariable<?> variable : raw.getTypeParameters()) all.add(free(variable, key));
    return new Typed(raw, all);
  }

  private static Typed free(TypeVariable<?> variable, Class<?> key) {
    Type bound = variable.getBounds()[0];
    if (bound instanceof TypeVariable<?> other) return free(other, key);
    Class<?> most = (Class<?>) (bound instanceof ParameterizedType generic ? generic.getRawType() : bound);
    for (Class<?> c : List.of(key, Integer.class, String.class))
      if (most.isAssignableFrom(c)) return new Typed(c, List.of());
    return new Typed(most, List.of());
  }

  /** Returns what a type in a member of this class stands for. */
  Typed resolve(Type type, Class<?> key) {
    if (type instanceof Class<?> c) return new Typed(c, List.of());
    if (type instanceof GenericArrayType array) return resolve(resolve(array.getGenericComponentType(), key).raw.arrayType(), key);
    if (type instanceof WildcardType any) return resolve((any.getLowerBounds().length > 0 ? any.getLowerBounds() : any.getUpperBounds())[0], key);
    if (type instanceof TypeVariable<?> variable) {
      Typed owner = variable.getGenericDeclaration() instanceof Class<?> c ? as(c, key) : null;
      return owner == null || owner.arguments.isEmpty() ? free(variable, key) : owner.arguments.get(List.of(owner.raw.getTypeParameters()).indexOf(variable));
    }
    ParameterizedType generic = (ParameterizedType) type;
    List<Typed> all = new ArrayList<>();
    for (Type argument : generic.getActualTypeArguments()) all.add(resolve(argument, key));
    return new Typed((Class<?>) generic.getRawType(), all);
  }

  /** Returns this type as its supertype, or null. */
  Typed as(Class<?> above, Class<?> key) {
    if (raw == above) return this;
    if (raw.getSuperclass() != null && above.isAssignableFrom(raw.getSuperclass())) return resolve(raw.getGenericSuperclass(), key).as(above, key);
    for (int n = 0; n < raw.getInterfaces().length; n++)
      if (above.isAssignableFrom(raw.getInterfaces()[n])) return resolve(raw.getGenericInterfaces()[n], key).as(above, key);
    return null;
  }

  /** A value of this type may be passed as the other, without mixing the classes of elements. */
  boolean fits(Typed wanted, Class<?> key) {
    if (!wanted.raw.isAssignableFrom(raw)) return false;
    Typed seen = wanted.arguments.isEmpty() ? null : as(wanted.raw, key);
    for (int n = 0; seen != null && n < seen.arguments.size(); n++)
      if (!wanted.arguments.get(n).raw.isAssignableFrom(seen.arguments.get(n).raw)) return false;
    return true;
  }

  Typed argument(int n) {
    return n < arguments.size() ? arguments.get(n) : new Typed(Object.class, List.of());
  }

  @Override
  public String toString() {
    return raw.getName() + arguments;
  }
}
