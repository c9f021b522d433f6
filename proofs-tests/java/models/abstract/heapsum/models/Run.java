// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import java.util.Spliterator;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Executes the steps of a sequence, on the JDK's classes or on the models. Both make the same calls while their events
 * are the same. An event names an object by a number, so it also compares identities.
 */
abstract class Run {
  private static final List<Integer> SIZES = List.of(0, 0, 0, 3, 3, 12, 40);
  private static final Map<Class<?>, List<Method>> METHODS = new HashMap<>();

  /** The objects that constructors have made, by their numbers. */
  final Map<Integer, Object> roots = new TreeMap<>();
  /** The methods and constructors that the current step has called. */
  final List<Executable> called = new ArrayList<>();

  private final List<Class<?>> family;
  private final Arguments arguments = new Arguments(this);
  private final List<Object> objects = new ArrayList<>();
  private final Map<Object, Integer> numbers = new IdentityHashMap<>();
  private int effectsLeft;

  /** The sequence constructs objects of the classes that the models of the family stand for. */
  Run(List<Class<?>> family) { this.family = family; }

  abstract void begin(Step step);

  abstract void event(String text);

  /** Notes a value that a model may have to choose. */
  abstract void suggest(Object value);

  /** Returns the constructor that this run calls for one of a model. */
  abstract Constructor<?> own(Constructor<?> ofModel);

  /** Returns the method that this run calls for one of the JDK. The receiver is null for a static method. */
  abstract Method own(Method ofJdk, Object receiver);

  final void execute(Step step) {
    begin(step);
    arguments.restart(step.seed());
    called.clear();
    effectsLeft = 2;
    if (objects.isEmpty() || arguments.below(15) == 0) construct();
    else call();
  }

  /** Adds an event with the content of each constructed object. It changes nothing. */
  final void observe() {
    for (Object root : roots.values()) {
      List<Object> content = new ArrayList<>();
      if (root instanceof CharSequence builder) content.add(builder.length());
      else if (root instanceof StringJoiner joiner) content.add(joiner.length());
      else if (root instanceof StringJoinerModel joiner) content.add(joiner.length());
      else if (root instanceof Map<?, ?> map) map.forEach((key, value) -> content.addAll(Arrays.asList(key, value)));
      else content.addAll(Arrays.asList(((Collection<?>) root).toArray()));
      event(content.stream().map(this::label).collect(Collectors.joining(" ", label(root) + " has ", "")));
    }
  }

  final List<Object> objectsOf(Class<?> type) {
    return objects.stream().filter(o -> type.isAssignableFrom(Catalog.original(o.getClass()))).toList();
  }

  /** A callback may throw, or make any other call. It returns a number from 0 to 4. */
  final int callback(String name, Object argument) {
    event("callback " + name + " " + shown(argument));
    int choice = arguments.below(12);
    if (choice < 5 && effectsLeft-- > 0) {
      if (choice == 0) throw new IllegalStateException("callback");
      call();
    }
    return arguments.below(5);
  }

  /** Half of the collections have a live iterator from the start. */
  private void construct() {
    List<Constructor<?>> all = Arrays.asList(arguments.among(family).getConstructors());
    all.sort(Comparator.comparing(Constructor::toString));
    Constructor<?> constructor = arguments.among(all);
    Object made = invoke("new " + Catalog.original(constructor.getDeclaringClass()).getName(), own(constructor), null,
        argumentsOf(constructor.getParameterTypes(), "new"));
    if (made == null) return;
    roots.put(numbers.get(made), made);
    fill(made, arguments.among(SIZES));
    event("filled");
    if (made instanceof List<?> list && made instanceof RandomAccess && arguments.below(3) == 0) {
      List<?> part = list.subList(list.size() / 3, list.size());
      event(shown(part));
      if (arguments.below(2) == 0) event(shown(part.iterator()));
    }
    if (arguments.below(2) == 0) return;
    if (made instanceof Collection<?> collection) event(shown(collection.iterator()));
    else if (made instanceof Map<?, ?> map) event(shown(map.entrySet().iterator()));
  }

  /** Arguments draws the first keys often. The others share bins. */
  private static int keyAt(int index) { return index < 4 ? index : 6 * index; }

  /** A map may get its last entry from computeIfAbsent, after which the JDK's table is overdue for growth. */
  @SuppressWarnings("unchecked")
  private void fill(Object made, int size) {
    try {
      for (int i = 0; i < size; i++) {
        if (made instanceof Collection) ((Collection<Object>) made).add(keyAt(i));
        else if (made instanceof Map) ((Map<Object, Object>) made).put(keyAt(i), i);
      }
      if (size == 12 && made instanceof Map) ((Map<Object, Object>) made).computeIfAbsent(keyAt(size), key -> size);
    } catch (OutOfMemoryError e) {
      throw new Stop(Stop.Kind.OUT_OF_MEMORY, e.getMessage());
    }
  }

  private void call() {
    boolean isOnString = family.contains(StringBuilderModel.class) && arguments.below(3) > 0;
    int recent = Math.max(0, objects.size() - 1 - arguments.below(2));
    List<Object> iterators = objectsOf(Iterator.class);
    Object receiver = switch (isOnString || objects.isEmpty() ? 0 : 1 + arguments.below(7)) {
      case 0 -> arguments.string();
      case 1, 2 -> objects.get(recent);
      case 3 -> arguments.among(objects);
      case 4, 5 -> iterators.isEmpty() ? objects.get(recent) : iterators.get(iterators.size() - 1);
      default -> objects.get(0);
    };
    Method method = arguments.among(METHODS.computeIfAbsent(receiver.getClass(), Run::methodsOf));
    if (Modifier.isStatic(method.getModifiers())) receiver = null;
    invoke(label(receiver) + "." + method.getName(), own(method, receiver), receiver,
        argumentsOf(method.getParameterTypes(), method.getName()));
  }

  private Object[] argumentsOf(Class<?>[] types, String method) {
    return Arrays.stream(types).map(type -> arguments.of(type, method)).toArray();
  }

  /** Returns the JDK's public methods for an object of the class, whether the model declares or inherits them. */
  private static List<Method> methodsOf(Class<?> type) {
    Class<?> model = Catalog.PUBLIC.stream().filter(m -> Catalog.original(m) == Catalog.original(type)).findAny()
        .orElse(null);
    Set<Class<?>> types = Catalog.publicTypes(type);
    Map<String, Method> all = new TreeMap<>();
    for (Class<?> above : types) {
      for (Method method : above.getDeclaredMethods()) {
        boolean isOfObject = above == Object.class && !isContent(method, types);
        boolean isIdentityHash = method.getName().equals("hashCode") && above == Collection.class;
        boolean isStatic = Modifier.isStatic(method.getModifiers()) && above != String.class;
        boolean isErased = method.getName().matches("compareTo|tryAdvance|forEachRemaining")
            && method.getParameterTypes()[0] == Object.class;
        if (!Modifier.isPublic(method.getModifiers()) || isOfObject || isIdentityHash || isStatic || isErased) continue;
        if (Catalog.isSequenced(method) || model != null && Catalog.inModel(model, method).isEmpty()) continue;
        all.putIfAbsent(method.getName() + Arrays.toString(method.getParameterTypes()), method);
      }
    }
    return List.copyOf(all.values());
  }

  /** Returns whether a method of Object has a result that both runs share. */
  private static boolean isContent(Method method, Set<Class<?>> types) {
    return method.getName().equals("equals") || method.getName().equals("toString") && types.contains(Map.Entry.class);
  }

  /** Returns the result, or null after an exception. */
  private Object invoke(String name, Executable target, Object receiver, Object[] given) {
    for (Object one : given) if (one instanceof StringBuilder) suggest(one.toString());
    event(name + labels(given));
    called.add(target);
    try {
      Object result = target instanceof Method method
          ? invoke(method, receiver, given) : ((Constructor<?>) target).newInstance(given);
      event((result != null && result == receiver ? "returns its receiver " : "returns ") + shown(result)
          + " and leaves " + labels(given));
      return result;
    } catch (InvocationTargetException e) {
      Throwable thrown = e.getCause();
      if (thrown instanceof Stop stop) throw stop;
      if (thrown instanceof OutOfMemoryError && thrown.getMessage().matches("Java heap space|.* exceeds VM limit")) {
        throw new Stop(Stop.Kind.OUT_OF_MEMORY, thrown.getMessage());
      }
      event("throws " + thrown.getClass().getName() + " " + message(thrown) + " and leaves " + labels(given));
      return null;
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  private static Object invoke(Method method, Object receiver, Object[] given) throws ReflectiveOperationException {
    if (receiver == null || !Modifier.isStatic(method.getModifiers())) return method.invoke(receiver, given);
    List<Object> all = new ArrayList<>(Arrays.asList(given));
    all.add(0, receiver);
    return method.invoke(null, all.toArray());
  }

  /** Describes a result. Later steps can call the methods of a new collection, builder, iterator or entry. */
  private String shown(Object o) {
    if (o instanceof IntStream stream) return shown(stream.spliterator());
    suggest(o);
    if (o instanceof Object[] all) return Arrays.stream(all).map(this::shown).toList() + " " + all.getClass().getName();
    boolean isStateful = o instanceof Iterable || o instanceof Map || o instanceof Iterator || o instanceof Map.Entry
        || o instanceof Appendable || o instanceof Spliterator || o instanceof StringJoiner
        || o instanceof StringJoinerModel;
    if (!isStateful || numbers.containsKey(o)) return label(o);
    numbers.put(o, objects.size());
    objects.add(o);
    return "a new " + label(o) + Catalog.publicTypes(o.getClass()).stream().map(Class::getSimpleName).toList();
  }

  /** Where the JVM names the class of an object, it names that of the model. */
  private String message(Throwable thrown) {
    String message = shown(thrown.getMessage());
    boolean namesClass = thrown instanceof ArrayStoreException || thrown instanceof ClassCastException;
    return namesClass && thrown.getMessage() != null ? "with a message" : message;
  }

  private String labels(Object[] all) { return Arrays.stream(all).map(this::label).toList().toString(); }

  /** Describes a value without running a callback. */
  private String label(Object o) {
    if (o == null || o instanceof Enum || o instanceof Locale) return String.valueOf(o);
    if (o instanceof String string) return '"' + string + '"';
    if (Arguments.isValue(o)) return o instanceof Integer ? o.toString() : o.getClass().getSimpleName() + ":" + o;
    if (o instanceof Object[] all) return labels(all);
    if (o instanceof char[] units) return Arrays.toString(units);
    if (o instanceof Arguments.Actor) return "actor";
    return numbers.containsKey(o) ? "#" + numbers.get(o) : "object";
  }
}
