// SPDX-License-Identifier: Apache-2.0
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Makes seeded calls on each class that its arguments name, and prints the objects that are live between two calls. A line has
 * the class, the root, the steps from there, the type of the location, the object's class, and its supertypes.
 */
public final class LiveObjects {
  private static final int SEQUENCES = 6;
  private static final int CALLS = 12;
  /** These methods of the corpora do not end on some arguments. */
  private static final Set<String> ENDLESS = Set.of("OpenTable.add", "RangeFenwick.addRange", "RangeFenwick.firstReaching");

  /** The root is `this`, `static`, or a method whose argument it is. A step is a field, or `values` of a map. */
  private record Location(String root, Set<String> steps, Class<?> type, Object object) {
    Location after(String step, Class<?> nextType, Object next) {
      Set<String> all = new TreeSet<>(steps);
      if (step != null) all.add(step);
      return new Location(root, all, nextType, next);
    }
  }

  private final Class<?> subject;
  private final Random random = new Random(1);
  private final SeededArguments arguments = new SeededArguments(random);
  private final Set<Object> initial = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<String> lines = new TreeSet<>();

  private LiveObjects(Class<?> subject) {
    this.subject = subject;
  }

  public static void main(String[] names) throws ReflectiveOperationException {
    PrintStream out = System.out;
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    for (String name : names) {
      LiveObjects live = new LiveObjects(Class.forName(name.replace('/', '.')));
      live.run();
      live.lines.forEach(out::println);
    }
  }

  private void run() throws ReflectiveOperationException {
    // heapsum runs the initializer, so what that leaves in a static field needs no input class.
    for (Location at : reached(statics())) initial.add(at.object);
    List<Method> methods = new ArrayList<>(List.of(subject.getDeclaredMethods()));
    methods.removeIf(m -> Modifier.isPrivate(m.getModifiers()) || m.isSynthetic());
    methods.removeIf(m -> ENDLESS.contains(subject.getSimpleName() + "." + m.getName()));
    methods.sort(Comparator.comparing(Method::toString));
    for (int sequence = 0; sequence < SEQUENCES && !methods.isEmpty(); sequence++) {
      Object receiver = arguments.of(subject);
      for (int n = 0; n < CALLS; n++) {
        call(methods.get(random.nextInt(methods.size())), receiver);
        note(List.of(new Location("this", Set.of(), subject, receiver)));
        note(statics());
      }
    }
  }

  private void call(Method m, Object receiver) throws ReflectiveOperationException {
    boolean isStatic = Modifier.isStatic(m.getModifiers());
    Object[] given = arguments.of(m);
    String root = m.getName() + MethodType.methodType(m.getReturnType(), m.getParameterTypes()).toMethodDescriptorString();
    for (int n = 0; n < given.length; n++) note(List.of(new Location(root, Set.of(), m.getParameterTypes()[n], given[n])));
    if (isStatic ? statics().isEmpty() : receiver == null) return;
    m.setAccessible(true);
    SeededArguments.attempt(() -> m.invoke(receiver, given));
  }

  private List<Location> statics() throws IllegalAccessException {
    return fields(new Location("static", Set.of(), subject, null), subject);
  }

  /** Returns the static fields if the location has no object. */
  private static List<Location> fields(Location at, Class<?> of) throws IllegalAccessException {
    List<Location> all = new ArrayList<>();
    for (Class<?> c = of; c != null && c.getClassLoader() != null && !c.isHidden(); c = c.getSuperclass()) {
      for (Field f : c.getDeclaredFields()) {
        if (f.getType().isPrimitive() || Modifier.isStatic(f.getModifiers()) != (at.object == null)) continue;
        f.setAccessible(true);
        all.add(at.after(nameOf(c) + "." + f.getName(), f.getType(), f.get(at.object)));
      }
    }
    return all;
  }

  private static List<Location> contents(Location at) {
    List<Location> all = new ArrayList<>();
    Object o = at.object;
    if (o instanceof Object[] array) {
      for (Object element : array) all.add(at.after(null, at.type.isArray() ? at.type.getComponentType() : Object.class, element));
    }
    if (o.getClass().getClassLoader() != null) return all;
    if (o instanceof Optional<?> one) all.add(at.after(null, Object.class, one.orElse(null)));
    if (o instanceof AtomicReference<?> one) all.add(at.after(null, Object.class, one.get()));
    if (o instanceof SortedSet<?> set) all.add(at.after("java/util/TreeMap.comparator", Comparator.class, set.comparator()));
    if (o instanceof SortedMap<?, ?> map) all.add(at.after("java/util/TreeMap.comparator", Comparator.class, map.comparator()));
    if (o instanceof Collection<?> many) many.forEach(element -> all.add(at.after(null, Object.class, element)));
    if (o instanceof Map<?, ?> map) {
      map.forEach((key, value) -> all.addAll(Arrays.asList(at.after(null, Object.class, key), at.after("values", Object.class, value))));
    }
    return all;
  }

  private static List<Location> reached(List<Location> roots) throws IllegalAccessException {
    List<Location> all = new ArrayList<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Deque<Location> waiting = new ArrayDeque<>(roots); !waiting.isEmpty();) {
      Location at = waiting.poll();
      if (at.object == null || at.type.isPrimitive()) continue;
      all.add(at);
      if (!seen.add(at.object)) continue;
      waiting.addAll(fields(at, at.object.getClass()));
      waiting.addAll(contents(at));
    }
    return all;
  }

  private void note(List<Location> roots) throws IllegalAccessException {
    for (Location at : reached(roots)) {
      Class<?> c = at.object.getClass();
      if (c.isArray() || initial.contains(at.object) || arguments.isArbitrary(at.object)) continue;
      lines.add(String.join("\t", nameOf(subject), at.root, String.join(" ", at.steps), nameOf(at.type), nameOf(c),
          String.join(" ", supertypes(c))));
    }
  }

  private static Set<String> supertypes(Class<?> c) {
    Set<String> all = new TreeSet<>(Set.of(nameOf(c)));
    if (c.getSuperclass() != null) all.addAll(supertypes(c.getSuperclass()));
    for (Class<?> type : c.getInterfaces()) all.addAll(supertypes(type));
    return all;
  }

  private static String nameOf(Class<?> c) {
    if (c.isHidden()) return c.getClassLoader() == null ? "jdk-lambda" : "own-lambda";
    return c.getName().replace('.', '/');
  }
}
