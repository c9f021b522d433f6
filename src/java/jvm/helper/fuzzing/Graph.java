import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads the objects that the results of one run reach, as a caller can: by fields, getters and iterators. Each step is a Java
 * expression with its value, so a test can repeat it. jvm/reading.hpp explains the steps.
 */
final class Graph {
  static final char ENTERED = 'W', SAME = '=', APART = '!', DECLARED = ':', THROWN = 'X', ORDERED = 'Q', UNORDERED = 'U', CUT = '>';
  /** A generated test has so many readings. */
  static final int ASSERTED = 80;
  private static final int MOST_OF_RESULT = 300, MOST_ITERATED = 50, FEW = 8;
  private static final int LONGEST_PATH = 32, LONGEST_TEXT = 200;

  record Reading(int result, String expression, boolean isPrimitive, Value value, boolean usesIterator, String methods) {}

  /** `route` has the steps from the result, and `methods` those that they call. An expression with an effect must be evaluated once. */
  private record Path(String text, Class<?> declared, String route, boolean hasEffect, boolean usesIterator, String methods) {
    Path then(String step, Class<?> type) {
      return new Path(text + step, type, route + step, false, false, step.contains("(") ? with(step.substring(1, step.indexOf('('))) : methods);
    }

    /** Returns the call of a method without arguments that has an effect. */
    Path call(String method, Class<?> type, String step) {
      return new Path(text + "." + method + "()", type, route + step, true, declared == Iterator.class, with(method));
    }

    Path as(String expression, Class<?> type) {
      return new Path(expression, type, route, true, usesIterator, methods);
    }

    private String with(String method) {
      return methods.isEmpty() ? method : methods + " " + method;
    }
  }

  final List<Reading> readings = new ArrayList<>();
  private final Map<String, Accessors> accessors;
  private final Map<Object, String> names = new IdentityHashMap<>();
  /** The mutable objects that the tested call returned, by their routes. */
  private final Map<String, Object> returned = new HashMap<>();
  /** The objects of the current result that a limit kept from being read to their end. */
  private final List<Object> unread = new ArrayList<>();
  private boolean isReturned;
  private int result, first, variables;

  Graph(String table) {
    accessors = Accessors.parse(table);
  }

  /** A call may change what the earlier expressions stand for. */
  void forgetNames() {
    names.clear();
    returned.clear();
  }

  void read(int number, Object root, Class<?> declared, boolean isCall, boolean isOfTestedCall) {
    if (root == null || "ZBCSIJFDL".indexOf(Observation.plain(root).kind) >= 0) return;
    result = number;
    first = readings.size();
    isReturned = isOfTestedCall;
    Path path = new Path("@" + number + "@", declared, "", isCall, false, "");
    // The root stays unread if the program's code throws or uses up the fuel.
    unread.add(root);
    Probes.runAside(() -> {
      visit(path, root);
      unread.remove(0);
    });
    if (!unread.isEmpty()) add(path, false, new Value(CUT, Fingerprint.ofAll(unread), ""));
    unread.clear();
  }

  private void add(Path path, boolean isPrimitive, Value value) {
    readings.add(new Reading(result, path.text, isPrimitive, value, path.usesIterator, path.methods));
  }

  private void add(Path path, char kind, String text) {
    add(path, false, new Value(kind, 0, text));
  }

  /** Notes the object as unread if the walk has to stop. */
  private boolean stopsAt(Object o) {
    boolean isFull = readings.size() - first >= MOST_OF_RESULT || Probes.isExhausted();
    if (isFull) unread.add(o);
    return isFull;
  }

  private void visit(Path path, Object o) {
    if (stopsAt(o)) return;
    if (Contents.isPlain(o) || o instanceof Enum) {
      Value shown = Observation.of(o);
      add(path, path.declared.isPrimitive(), shown);
      if (shown.kind == 'O') unread.add(o);
    } else if (names.containsKey(o)) {
      add(path, SAME, names.get(o));
    } else {
      Contents contents = Contents.of(o);
      if (contents == null) visitObject(path, o);
      else visitContainer(path, o, contents);
    }
  }

  /** Returns the class whose accessors read the object, or null. */
  private Class<?> viewOf(Class<?> declared, Object o) {
    boolean isKnown = accessors.containsKey(declared.getName());
    if (isKnown && !Modifier.isAbstract(declared.getModifiers())) return declared;
    for (Class<?> c = o.getClass(); c != null && declared.isAssignableFrom(c); c = c.getSuperclass())
      if (accessors.containsKey(c.getName()))
        return isKnown && accessors.get(declared.getName()).members().containsAll(accessors.get(c.getName()).members()) ? declared : c;
    return isKnown ? declared : null;
  }

  private boolean isNamed(Class<?> c) {
    return c.isArray() ? isNamed(c.getComponentType()) : c.getClassLoader() == null || accessors.containsKey(c.getName());
  }

  private String nameOf(Class<?> c) {
    if (c.isArray()) return nameOf(c.getComponentType()) + "[]";
    return accessors.containsKey(c.getName()) ? accessors.get(c.getName()).type() : c.getCanonicalName();
  }

  private String cast(Path path, Class<?> view) {
    return view.isAssignableFrom(path.declared) && isNamed(path.declared) ? "" : "(" + nameOf(view) + ") ";
  }

  /** Returns a short expression of this type that has no effect. */
  private Path held(Path path, Class<?> view) {
    String cast = cast(path, view);
    if (cast.isEmpty() && !path.hasEffect && path.text.length() <= LONGEST_PATH) return path;
    String stem = view.isArray() ? "array" : view.getSimpleName();
    String name = Character.toLowerCase(stem.charAt(0)) + stem.substring(1) + "_" + ++variables;
    add(path.as(nameOf(view) + " " + name + " = " + cast + path.text, view), false, new Value(DECLARED, 0, name));
    return new Path(name, view, path.route, false, false, path.methods);
  }

  private void visitObject(Path path, Object o) {
    Class<?> view = viewOf(path.declared, o);
    Accessors own = view == null ? null : accessors.get(view.getName());
    boolean isOfProgram = o.getClass().getClassLoader() != null;
    Class<?> container = !isOfProgram || o instanceof Iterator ? null
        : o instanceof Iterable ? Iterable.class : o instanceof Map ? Map.class : o instanceof Map.Entry ? Map.Entry.class : null;
    boolean isEntered = container != null || (own != null && !own.members().isEmpty());
    // Another version may return a collection of the JDK in its place.
    Value summary = container != null && path.declared.getClassLoader() == null ? summaryOf(o) : null;
    add(path, false, summary != null ? summary : new Value(isEntered ? ENTERED : 'O', 0, ""));
    Path holder = isEntered ? held(path, own == null ? container : view) : path;
    if (own != null && own.hasIdentity() && !holder.hasEffect) name(holder, o);
    for (String member : own == null ? List.<String>of() : own.members()) {
      Accessors.Read read = stopsAt(o) ? null : Accessors.read(o, view, member);
      if (read != null) visit(holder.then("." + member, read.declared()), read.value());
    }
    // Each node of a list may iterate over the rest, which its links have shown already.
    if (container == null || stopsAt(o) || (container == Iterable.class && !path.route.isEmpty() && own != null && hasLink(view))) return;
    holder = held(holder, container);
    if (o instanceof Iterable<?> all) iterate(holder, all);
    else if (o instanceof Map<?, ?> map) visit(holder.then(".entrySet()", Collection.class), map.entrySet());
    else visitEntry(holder, (Map.Entry<?, ?>) o);
  }

  private static Value summaryOf(Object o) {
    try {
      Contents contents = Contents.ofCollection(o);
      return contents == null ? null : contents.summary(o);
    } catch (RuntimeException e) {
      return null;  // the steps of its iterator show where it throws
    }
  }

  private static boolean hasLink(Class<?> c) {
    for (java.lang.reflect.Field f : c.getDeclaredFields()) if (f.getType() == c && !Modifier.isStatic(f.getModifiers())) return true;
    return false;
  }

  /** A copy has the routes of its original, and must not share its objects. */
  private void name(Path path, Object o) {
    names.put(o, path.text);
    Object twin = isReturned ? returned.put(path.route, o) : returned.get(path.route);
    if (!isReturned && twin != null && twin.getClass() == o.getClass()) add(path, APART, names.get(twin));
  }

  private void visitEntry(Path holder, Map.Entry<?, ?> entry) {
    visit(holder.then(".getKey()", Object.class), entry.getKey());
    visit(holder.then(".getValue()", Object.class), entry.getValue());
  }

  private void iterate(Path holder, Iterable<?> all) {
    Iterator<?> iterator = all.iterator();
    if (!Contents.isOrderedIterator(iterator)) return;
    Path variable = held(holder.call("iterator", Iterator.class, ""), Iterator.class);
    for (int n = 0; n < MOST_ITERATED && !stopsAt(all); n++) {
      Path call = variable.call("hasNext", boolean.class, "");
      Object element;
      try {
        boolean hasNext = iterator.hasNext();
        add(call, true, Observation.of(hasNext));
        if (!hasNext) return;
        call = variable.call("next", Object.class, "[" + n + "]");
        element = iterator.next();
      } catch (RuntimeException e) {
        add(call, false, new Value(THROWN, 0, e.getClass().getSimpleName()));
        return;
      }
      visit(call, element);
    }
    unread.add(all);
  }

  private void visitContainer(Path path, Object o, Contents contents) {
    Value summary = contents.summary(o);
    add(path, false, summary);
    if (contents.elements().size() < contents.size()) unread.add(o);
    Class<?> view = o instanceof Map ? Map.class : o instanceof Optional ? Optional.class : o instanceof Map.Entry ? Map.Entry.class
        : List.class.isAssignableFrom(path.declared) ? List.class : o instanceof Collection ? Collection.class
        : path.declared.isArray() && isNamed(path.declared) ? path.declared : o instanceof Object[] ? Object[].class : o.getClass();
    if (contents.isOrdered()) {
      visitOrdered(path, o, view, contents);
    } else if (contents.isSortable(o)) {
      Object sorted = o instanceof Map<?, ?> map ? new TreeMap<>(map) : new TreeSet<>((Collection<?>) o);
      String copy = "new " + sorted.getClass().getName() + "<>(" + cast(path, view) + path.text + ")";
      visitOrdered(path.as(copy, view), sorted, view, Contents.of(sorted));
    } else if (o instanceof Collection && contents.isFlat() && summary.text.length() <= LONGEST_TEXT) {
      Path holder = held(path, view);
      add(holder.as("java.util.Arrays.toString(" + holder.text + ".stream().map(String::valueOf).sorted().toArray())", String.class), false, Value.of(summary.text));
    } else {
      visit(held(path, view).then(".size()", int.class), contents.size());
    }
  }

  private void visitOrdered(Path path, Object o, Class<?> view, Contents contents) {
    Value shown = contents.isFlat() ? Observation.of(o) : Observation.NOTHING;
    if (shown.kind == 'T' || shown.kind == '[') {
      String text = view.isArray() ? "java.util.Arrays.toString(" + cast(path, view) + path.text + ")" : path.text + ".toString()";
      add(path.as(text, String.class), false, Value.of(shown.text));
      return;
    }
    Path holder = held(path, view);
    if (o instanceof Map<?, ?> map) {
      visit(holder.then(".keySet()", Collection.class), map.keySet());
      visit(holder.then(".values()", Collection.class), map.values());
    } else if (o instanceof Optional<?> optional) {
      visit(holder.then(".get()", Object.class), optional.get());
    } else if (o instanceof Map.Entry<?, ?> entry) {
      visitEntry(holder, entry);
    } else {
      visit(holder.then(view.isArray() ? ".length" : ".size()", int.class), contents.size());
      // The summary has the elements of a long or sparse container, so a few of them are enough for a test.
      boolean isFlat = contents.isFlat();
      for (int n = 0; n < contents.elements().size() && !(isFlat && n == FEW); n++) {
        String step = view.isArray() ? "[" + n + "]" : view == List.class ? ".get(" + n + ")" : ".toArray()[" + n + "]";
        Object element = contents.elements().get(n);
        if (element != null || contents.size() <= FEW) visit(holder.then(step, view.isArray() ? view.getComponentType() : Object.class), element);
      }
    }
  }
}
