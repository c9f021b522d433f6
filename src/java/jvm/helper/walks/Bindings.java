// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Binds type variables to the types for which the program has implementations. If a Rack of T needs a Scale of T, and the program
 * has a Scale of Parcel, T is Parcel. Object stands for a type argument that is still open.
 */
final class Bindings {
  private static final int MOST = 8;

  /** Its key is Object, so the results of its producers show only the type arguments that the program fixes. */
  private final Members open;

  Bindings(Walks.Wish wish) {
    open = new Members(wish, Object.class, null);
  }

  /** Returns the class with each choice of type arguments that the parameters of its members or the bounds of its variables suggest. */
  List<Typed> ofClass(Class<?> subject) {
    Typed plain = Typed.of(subject, Integer.class);
    if (plain.arguments.isEmpty()) return List.of();
    List<Map<TypeVariable<?>, Typed>> all = List.of(Map.of());
    for (TypeVariable<?> variable : subject.getTypeParameters()) all = joined(all, withinBounds(variable));
    Typed any = Typed.of(subject, Object.class);
    List<Map<TypeVariable<?>, Typed>> ofProducers = new ArrayList<>();
    for (Members.Callable c : open.allProducers(subject)) ofProducers.addAll(through(c.member, subject));
    all = joined(all, ofProducers);
    for (Members.Callable c : open.on(any, subject)) all = joined(all, through(c.member, subject));
    Map<String, Typed> distinct = new TreeMap<>();
    for (Map<TypeVariable<?>, Typed> one : all) distinct.put(Typed.of(subject, Integer.class, one).toString(), Typed.of(subject, Integer.class, one));
    distinct.remove(plain.toString());
    return new ArrayList<>(distinct.values());
  }

  /** Adds a binding for the variables that a generic method declares, which agrees with the given ones. */
  void addOfMethod(Executable code, Map<TypeVariable<?>, Typed> given) {
    List<TypeVariable<?>> own = List.of(code.getTypeParameters());
    if (own.isEmpty()) return;
    List<Map<TypeVariable<?>, Typed>> all = List.of(given);
    for (TypeVariable<?> variable : own) all = joined(all, withinBounds(variable));
    // A lambda serves the keys.
    for (Type parameter : code.getGenericParameterTypes())
      if (Members.functionOf(Typed.erased(parameter)) == null) all = joined(all, implementing(parameter));
    // The keys stay wherever some implementation takes any type.
    for (TypeVariable<?> variable : own)
      if (all.stream().allMatch(one -> one.containsKey(variable))) given.put(variable, all.get(0).get(variable));
  }

  /** Returns the bindings of the subject's variables under which the parameters of a member have objects. */
  private List<Map<TypeVariable<?>, Typed>> through(Member member, Class<?> subject) {
    List<Map<TypeVariable<?>, Typed>> all = List.of(Map.of()), ofSubject = new ArrayList<>();
    if (member instanceof Executable code)
      for (Type parameter : code.getGenericParameterTypes()) all = joined(all, implementing(parameter));
    for (Map<TypeVariable<?>, Typed> one : all) {
      Typed owner = Typed.of(member.getDeclaringClass(), Object.class, one);
      boolean isFactory = member instanceof Method && (Modifier.isStatic(member.getModifiers()) || !owner.raw.isAssignableFrom(subject));
      Map<TypeVariable<?>, Typed> found = new HashMap<>();
      if (!one.isEmpty()) (isFactory ? owner.resolve(((Method) member).getGenericReturnType(), Object.class) : owner).matchClass(subject, found);
      if (!found.isEmpty()) ofSubject.add(found);
    }
    return ofSubject;
  }

  /** Returns a binding for each type of the program's objects that fit a generic parameter. */
  private List<Map<TypeVariable<?>, Typed>> implementing(Type parameter) {
    List<Map<TypeVariable<?>, Typed>> all = new ArrayList<>();
    if (parameter instanceof ParameterizedType)
      for (Members.Callable c : open.allProducers(Typed.erased(parameter))) {
        Map<TypeVariable<?>, Typed> one = new HashMap<>();
        c.result.match(parameter, one);
        if (one.values().stream().allMatch(this::hasValues)) all.add(one);
      }
    return all;
  }

  /** One bound alone is a type for the variable already. Several bounds, or a generic one, need a class that has them all. */
  private List<Map<TypeVariable<?>, Typed>> withinBounds(TypeVariable<?> variable) {
    List<Map<TypeVariable<?>, Typed>> all = new ArrayList<>();
    for (Type bound : variable.getBounds())
      if (variable.getBounds().length > 1 || bound instanceof ParameterizedType)
        for (Members.Callable c : open.allProducers(Typed.erased(bound)))
          if (c.result.arguments.isEmpty() && c.result.isWithin(variable) && hasValues(c.result)) all.add(Map.of(variable, c.result));
    return all;
  }

  private boolean hasValues(Typed type) {
    return Members.isOfProgram(type.raw) ? open.has(type.raw) : type.raw.getPackageName().equals("java.lang");
  }

  /** Returns each known binding with each further one that agrees with it. One that agrees with none stays as it is. */
  private static List<Map<TypeVariable<?>, Typed>> joined(List<Map<TypeVariable<?>, Typed>> known, List<Map<TypeVariable<?>, Typed>> further) {
    List<Map<TypeVariable<?>, Typed>> all = new ArrayList<>(), alone = new ArrayList<>();
    for (Map<TypeVariable<?>, Typed> one : known) {
      boolean isJoined = false;
      for (Map<TypeVariable<?>, Typed> other : further) {
        Map<TypeVariable<?>, Typed> both = new HashMap<>(one);
        both.putAll(other);
        if (!both.entrySet().containsAll(one.entrySet())) continue;
        isJoined = true;
        if (!all.contains(both)) all.add(both);
      }
      if (!isJoined) alone.add(one);
    }
    all.addAll(alone);
    return all.subList(0, Math.min(MOST, all.size()));
  }
}
