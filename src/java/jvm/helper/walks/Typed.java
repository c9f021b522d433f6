// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A class with its type arguments. A walk binds each free type variable to its class of keys, if the bounds allow that. */
final class Typed {
  final Class<?> raw;
  final List<Typed> arguments;
  /** The types for the variables of its generic methods. */
  private final Map<TypeVariable<?>, Typed> given;

  Typed(Class<?> raw, List<Typed> arguments) {
    this(raw, arguments, Map.of());
  }

  private Typed(Class<?> raw, List<Typed> arguments, Map<TypeVariable<?>, Typed> given) {
    this.raw = raw;
    this.arguments = arguments;
    this.given = given;
  }

  /** Returns the class with keys for all its type parameters. */
  static Typed of(Class<?> raw, Class<?> key) {
    return of(raw, key, Map.of());
  }

  /** The same, except for the given variables. */
  static Typed of(Class<?> raw, Class<?> key, Map<TypeVariable<?>, Typed> given) {
    List<Typed> all = new ArrayList<>();
    for (TypeVariable<?> variable : raw.getTypeParameters()) all.add(free(variable, key, given));
    return new Typed(raw, all, given);
  }

  Typed with(Map<TypeVariable<?>, Typed> ofMethod) {
    return new Typed(raw, arguments, ofMethod);
  }

  private static Typed free(TypeVariable<?> variable, Class<?> key, Map<TypeVariable<?>, Typed> given) {
    if (given.containsKey(variable)) return given.get(variable);
    Type bound = variable.getBounds()[0];
    if (bound instanceof TypeVariable<?> other) return free(other, key, given);
    for (Class<?> c : List.of(key, Integer.class, String.class))
      if (new Typed(c, List.of()).isWithin(variable)) return new Typed(c, List.of());
    // No key has a bound of the program, so its objects come from the producers of that bound.
    for (Type other : variable.getBounds())
      if (!Members.isOfProgram(erased(bound)) && Members.isOfProgram(erased(other))) bound = other;
    return new Typed(erased(bound), List.of());
  }

  static Class<?> erased(Type type) {
    if (type instanceof TypeVariable<?> variable) return erased(variable.getBounds()[0]);
    if (type instanceof GenericArrayType array) return erased(array.getGenericComponentType()).arrayType();
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }

  boolean isWithin(TypeVariable<?> variable) {
    for (Type bound : variable.getBounds())
      if (!erased(bound).isAssignableFrom(raw)) return false;
    return true;
  }

  /** Binds the variables of the pattern so that it agrees with this type, which may be a subtype or a supertype of it. Object binds none. */
  void match(Type pattern, Map<TypeVariable<?>, Typed> into) {
    if (pattern instanceof WildcardType any) match(boundOf(any), into);
    if (pattern instanceof TypeVariable<?> variable && raw != Object.class && isWithin(variable)) into.putIfAbsent(variable, this);
    if (!(pattern instanceof ParameterizedType generic)) return;
    Map<TypeVariable<?>, Typed> ofClass = new HashMap<>();
    matchClass(erased(generic), ofClass);
    TypeVariable<?>[] variables = erased(generic).getTypeParameters();
    for (int n = 0; n < variables.length; n++)
      if (ofClass.containsKey(variables[n])) ofClass.get(variables[n]).match(generic.getActualTypeArguments()[n], into);
  }

  /** The same for the type parameters of a class. */
  void matchClass(Class<?> pattern, Map<TypeVariable<?>, Typed> into) {
    Typed seen = as(pattern, Object.class);
    for (int n = 0; seen != null && n < seen.arguments.size(); n++) seen.arguments.get(n).match(pattern.getTypeParameters()[n], into);
    if (seen != null || !raw.isAssignableFrom(pattern)) return;
    match(pattern.getGenericSuperclass(), into);
    for (Type above : pattern.getGenericInterfaces()) match(above, into);
  }

  private static Type boundOf(WildcardType any) {
    return (any.getLowerBounds().length > 0 ? any.getLowerBounds() : any.getUpperBounds())[0];
  }

  /** Returns what a type in a member of this class stands for. */
  Typed resolve(Type type, Class<?> key) {
    if (type instanceof Class<?> c) return new Typed(c, List.of());
    if (type instanceof GenericArrayType array) return resolve(resolve(array.getGenericComponentType(), key).raw.arrayType(), key);
    if (type instanceof WildcardType any) return resolve(boundOf(any), key);
    if (type instanceof TypeVariable<?> variable) {
      Typed owner = variable.getGenericDeclaration() instanceof Class<?> c ? as(c, key) : null;
      return owner == null || owner.arguments.isEmpty() ? free(variable, key, given) : owner.arguments.get(List.of(owner.raw.getTypeParameters()).indexOf(variable));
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
  public boolean equals(Object o) {
    return o instanceof Typed other && raw == other.raw && arguments.equals(other.arguments);
  }

  @Override
  public int hashCode() {
    return toString().hashCode();
  }

  @Override
  public String toString() {
    return raw.getName() + arguments;
  }
}
