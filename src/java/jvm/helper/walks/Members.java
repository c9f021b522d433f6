// SPDX-License-Identifier: Apache-2.0
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Gives generic types to the members that callers/members.hpp has chosen, and an order that is the same on each JVM. */
final class Members {
  static final String HOLDER = "java/util/Objects.requireNonNull(Ljava/lang/Object;)Ljava/lang/Object;";
  /** The producers of a type's own nest are drawn so many times as often as the factories of other classes. */
  private static final int WEIGHT_OF_NEAR = 3;

  /** A constructor, a method or the read of a field, as a member of one type. */
  static final class Callable {
    final String name;
    final Member member;
    final Typed owner, result;
    final List<Typed> parameters = new ArrayList<>();
    /** It was seen to change an object, in one of so many calls. */
    boolean writes;
    int watched;
    /** It was seen to run an edited method, or to return another object of its receiver's type. */
    boolean runsEdit, isPersistent;
    /** It was seen to change an array or a collection that it was given. */
    boolean changesArgument;

    Callable(Typed owner, Member member, Class<?> key) {
      name = nameOf(owner.raw, member);
      this.member = member;
      this.owner = owner;
      result = member instanceof Constructor ? owner
          : owner.resolve(member instanceof Field f ? f.getGenericType() : ((Method) member).getGenericReturnType(), key);
      if (member instanceof Executable code)
        for (Type type : code.getGenericParameterTypes()) parameters.add(owner.resolve(type, key));
    }

    /** A call that returns its argument, so that a variable holds that. */
    Callable(Typed held) {
      owner = new Typed(Objects.class, List.of());
      member = ofJdk(Objects.class, "requireNonNull", Object.class);
      name = HOLDER;
      result = held;
      parameters.add(held);
    }

    boolean hasReceiver() {
      return !(member instanceof Constructor) && !Modifier.isStatic(member.getModifiers());
    }
  }

  final Class<?> key;
  private final Walks.Wish wish;
  private final Bindings bindings;  // null: the variables of a generic method stand for keys
  private final Map<String, List<Callable>> known = new HashMap<>();
  private final Map<String, Callable> statics = new HashMap<>();

  Members(Walks.Wish wish, Class<?> key, Bindings bindings) {
    this.wish = wish;
    this.bindings = bindings;
    this.key = key;
  }

  /** The empty name stands for a constructor. */
  static Member ofJdk(Class<?> owner, String name, Class<?>... parameters) {
    try {
      return name.isEmpty() ? owner.getConstructor(parameters) : owner.getMethod(name, parameters);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  }

  static boolean isOfProgram(Class<?> c) {
    return c.getClassLoader() instanceof ProgramLoader && !c.isArray();
  }

  /** A caller can have a variable of this type. */
  boolean has(Class<?> type) {
    return wish.members.containsKey(nameOf(type));
  }

  private static String nameOf(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  static String nameOf(Class<?> owner, Member m) {
    String name = nameOf(owner) + "." + (m instanceof Constructor ? "<init>" : m.getName());
    if (!(m instanceof Executable code)) return name;
    return name + MethodType.methodType(m instanceof Method method ? method.getReturnType() : void.class, code.getParameterTypes()).descriptorString();
  }

  /** Returns the members of a class and of its supertypes, those that are not private too. */
  static List<Member> declaredBy(Class<?> type) {
    List<Member> all = new ArrayList<>(List.of(type.getDeclaredConstructors()));
    all.addAll(List.of(type.getFields()));
    for (Class<?> c = type; c != null && isOfProgram(c); c = c.getSuperclass()) all.addAll(List.of(c.getDeclaredMethods()));
    all.addAll(List.of(type.getMethods()));
    return all;
  }

  /** Returns the member with the type arguments under which it yields the wanted type, or a static method takes it. */
  private Callable callable(Typed owner, Member m, Typed wanted) {
    Map<TypeVariable<?>, Typed> given = new HashMap<>();
    boolean isOfWanted = owner == wanted;
    if (isOfWanted || m instanceof Constructor) wanted.matchClass(isOfWanted ? m.getDeclaringClass() : owner.raw, given);
    if (m instanceof Method method && (!isOfWanted || Modifier.isStatic(m.getModifiers()))) {
      wanted.match(method.getGenericReturnType(), given);
      for (Type parameter : method.getGenericParameterTypes())
        if (Typed.erased(parameter) == wanted.raw) wanted.match(parameter, given);
    }
    if (bindings != null && m instanceof Executable code) bindings.addOfMethod(code, given);
    return new Callable(isOfWanted ? owner.with(given) : Typed.of(owner.raw, key, given), m, key);
  }

  /** Finds the members with these names. Type arguments can give two of them one signature, and a call then runs the more specific. */
  private List<Callable> named(Typed type, Set<String> names, Typed wanted) {
    Map<String, Callable> all = new TreeMap<>();
    for (Member m : declaredBy(type.raw)) {
      if (m.isSynthetic() || !names.contains(nameOf(type.raw, m))) continue;
      Callable c = callable(type, m, wanted);
      List<String> erased = new ArrayList<>();
      for (Typed parameter : c.parameters) erased.add(parameter.raw.getName());
      all.merge(m.getName() + (m instanceof Field ? "" : erased), c,
          (first, later) -> first.member.getDeclaringClass().isAssignableFrom(m.getDeclaringClass()) ? later : first);
    }
    List<Callable> sorted = new ArrayList<>(all.values());
    sorted.replaceAll(c -> c.hasReceiver() ? c : statics.computeIfAbsent(c.owner + c.name + c.parameters + c.result, unused -> c));
    return sorted;
  }

  private List<Callable> of(Typed type) {
    return named(type, wish.members.getOrDefault(nameOf(type.raw), Set.of()), type);
  }

  /** Returns the instance members of a declared type, without the defaults of the JDK that the object's class inherits. */
  List<Callable> on(Typed type, Class<?> actual) {
    return known.computeIfAbsent(type + actual.getName(), unused -> {
      Set<String> overridden = new HashSet<>();
      for (Method m : actual.getMethods())
        if (!m.isDefault() || isOfProgram(m.getDeclaringClass())) overridden.add(m.getName() + m.getParameterCount());
      List<Callable> all = of(type);
      all.removeIf(c -> !c.hasReceiver() || c.member instanceof Method m && m.isDefault() && !overridden.contains(m.getName() + m.getParameterCount()));
      return all;
    });
  }

  /** Returns the constructors, static methods and constants of the walked class. */
  List<Callable> staticsOf(Typed subject) {
    return known.computeIfAbsent(subject.toString(), unused -> {
      List<Callable> all = of(subject);
      all.removeIf(Callable::hasReceiver);
      return all;
    });
  }

  /** Returns the producers whose type arguments fit, those of the type's own nest first. If it has some, other classes add only their public factories. */
  List<Callable> producers(Typed type) {
    return known.computeIfAbsent("new " + type, unused -> {
      List<Callable> far = fitting(type), near = new ArrayList<>(far);
      near.removeIf(c -> c.owner.raw.getNestHost() != type.raw.getNestHost());
      if (near.isEmpty()) return far;
      far.removeIf(c -> near.contains(c) || !(c.member instanceof Method) || !Modifier.isPublic(c.member.getModifiers()) || c.result.raw != type.raw);
      List<Callable> all = new ArrayList<>(near);
      boolean hasPublic = near.stream().anyMatch(c -> Modifier.isPublic(c.member.getModifiers()));
      while (hasPublic && all.size() < WEIGHT_OF_NEAR * far.size()) all.addAll(near);
      all.addAll(far);
      return all;
    });
  }

  /** Returns each producer of the class once, whatever its type arguments. */
  List<Callable> allProducers(Class<?> type) {
    return known.computeIfAbsent("any " + type.getName(), unused -> fitting(new Typed(type, List.of())));
  }

  private List<Callable> fitting(Typed type) {
    Set<String> names = wish.producers.getOrDefault(nameOf(type.raw), Set.of()), owners = new TreeSet<>();
    for (String name : names) owners.add(name.substring(0, name.indexOf('.')).replace('/', '.'));
    List<Callable> all = new ArrayList<>();
    for (String name : owners)
      try {
        Class<?> owner = Class.forName(name, false, type.raw.getClassLoader());
        for (Callable c : named(owner == type.raw && !type.arguments.isEmpty() ? type : Typed.of(owner, key), names, type))
          if (c.result.fits(type, key)) all.add(c);
      } catch (ClassNotFoundException | LinkageError | TypeNotPresentException unusable) {
        continue;
      }
    return all;
  }

  /** Returns the only abstract method of an interface, or null. */
  static Method functionOf(Class<?> type) {
    List<Method> all = new ArrayList<>();
    for (Method m : type.isInterface() && !type.isSealed() ? type.getMethods() : new Method[0])
      if (Modifier.isAbstract(m.getModifiers()) && !m.getName().equals("equals")) all.add(m);
    return all.size() == 1 && all.get(0).getTypeParameters().length == 0 ? all.get(0) : null;
  }
}
