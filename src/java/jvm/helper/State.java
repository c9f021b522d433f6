import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Describes what a call leaves, as access paths and their values. An object of the input has its given name, and a new one
 * the first path that leads to it, so that isomorphic heaps have one description. Objects of the JDK show only their content.
 */
final class State {
  private static final int MOST_CHARACTERS = 500_000, DEEPEST_OPTIONAL = 8;

  private final ClassLoader loader;
  private final boolean isResultOnly;
  private final boolean areInputsByIdentity;
  private final List<String[]> watched = new ArrayList<>();
  private final Set<String> ignored = new HashSet<>();
  private final Map<Object, String> names = new IdentityHashMap<>();
  private final ArrayDeque<Object> waiting = new ArrayDeque<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final StringBuilder facts = new StringBuilder();

  /** Begins to record what is printed. */
  State(List<String[]> lines, ClassLoader loader) {
    this.loader = loader;
    String[] how = null;
    for (String[] line : lines)
      if (line[0].equals("observe")) how = line;
      else if (line[0].equals("watch")) watched.add(line);
      else if (line[0].equals("ignore")) ignored.add(line[1].replace('/', '.') + " " + line[2]);
    isResultOnly = how[1].equals("result");
    areInputsByIdentity = how[2].equals("identity");
    System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
  }

  void input(String name, Object o, boolean isRoot) {
    if (o == null || o instanceof Optional || (isValue(o) && !areInputsByIdentity) || names.putIfAbsent(o, name) != null) return;
    boolean isNode = o.getClass().getClassLoader() == null && !Modifier.isPublic(o.getClass().getModifiers());
    if (isRoot && !isResultOnly && !isValue(o) && (o.getClass().isArray() || !isNode)) waiting.add(o);
  }

  /** Returns one word: paths and values in turn, each with a comma after it. */
  String after(Object result, Throwable thrown) throws ReflectiveOperationException {
    value("result", result);
    if (thrown != null) ownFields("exception", thrown);
    if (!isResultOnly) {
      fact("System.out", out.toString(StandardCharsets.UTF_8));
      fact("System.err", err.toString(StandardCharsets.UTF_8));
      for (String[] line : watched) watch(line[1].replace('/', '.'), line[2]);
    }
    while (!waiting.isEmpty() && facts.length() < MOST_CHARACTERS) {
      Object o = waiting.remove();
      try {
        parts(names.get(o), o);
      } catch (ReflectiveOperationException | RuntimeException | AssertionError unreadable) {
        // A collection of the input is complete only as far as a version has read it.
      }
    }
    return facts.toString();
  }

  private void watch(String owner, String name) {
    try {
      field(owner + "." + name, Class.forName(owner, true, loader).getDeclaredField(name), null);
    } catch (ReflectiveOperationException | LinkageError failed) {
      fact(owner + "." + name, "not initialized");
    }
  }

  private void field(String path, Field field, Object holder) throws ReflectiveOperationException {
    if (ignored.contains(field.getDeclaringClass().getName() + " " + field.getName())) return;
    field.setAccessible(true);
    if (field.getType().isPrimitive()) fact(path, field.get(holder));
    else value(path, field.get(holder));
  }

  private void fact(String path, Object value) {
    if (facts.length() >= MOST_CHARACTERS) return;
    for (String text : List.of(path, String.valueOf(value))) {
      String kept = text.length() <= 1000 ? text : text.substring(0, 1000) + text.hashCode();
      facts.append(URLEncoder.encode(kept, StandardCharsets.UTF_8)).append(',');
    }
  }

  /** The object is immutable, and its string has all of its state. */
  static boolean isValue(Object o) {
    if (o instanceof java.util.OptionalInt || o instanceof java.util.OptionalLong || o instanceof java.util.OptionalDouble) return true;
    if (o.getClass().getPackageName().equals("java.time") && !o.getClass().isArray())
      return !(o instanceof Enum || o instanceof Throwable || o instanceof java.time.Clock);
    boolean isNumber = o instanceof Number && o instanceof Comparable && o.getClass().getClassLoader() == null;
    return isNumber || o instanceof String || o instanceof Character || o instanceof Boolean || o instanceof Class;
  }

  /** Returns null for a new object that no path has led to. */
  private String known(Object o) {
    if (o instanceof Enum<?> constant) return constant.name();
    if (o == null || names.containsKey(o)) return o == null ? "null" : names.get(o);
    if (o instanceof String) return "\"" + o + "\"";
    try {
      return isValue(o) ? o.getClass().getSimpleName() + " " + o : null;
    } catch (RuntimeException incomplete) {
      return o.getClass().getSimpleName();  // an input has only the fields that a version reads
    }
  }

  private void value(String path, Object o) {
    // The identity of an Optional has no meaning. One of the input may contain itself.
    if (o instanceof Optional<?> optional) {
      fact(path, "Optional");
      if (!path.endsWith(".get()".repeat(DEEPEST_OPTIONAL))) value(path + ".get()", optional.orElse(null));
      return;
    }
    String text = known(o);
    boolean isOwnConstant = o instanceof Enum && o.getClass().getClassLoader() != null;
    if ((text == null || isOwnConstant) && names.putIfAbsent(o, path) == null) waiting.add(o);
    fact(path, text != null ? text : "new " + kind(o.getClass()));
  }

  private static String kind(Class<?> of) {
    if (of == ArrayList.class || of == LinkedList.class) return "List";
    return of.isHidden() || of.isSynthetic() ? "lambda" : of.getTypeName();
  }

  private void parts(String path, Object o) throws ReflectiveOperationException {
    Class<?> of = o.getClass();
    if (of.isArray()) {
      fact(path + ".length", Array.getLength(o));
      for (int i = 0; i < Array.getLength(o); ++i)
        if (of.getComponentType().isPrimitive()) fact(path + "[" + i + "]", Array.get(o, i));
        else value(path + "[" + i + "]", Array.get(o, i));
      return;
    }
    if (kind(of).equals("lambda")) return;
    of = ownFields(path, o);
    if (of != Object.class && (of == o.getClass() || !Modifier.isAbstract(of.getModifiers()))) content(path, o);
  }

  /** Describes the fields that the program declares. Returns the nearest superclass in the JDK. */
  private Class<?> ownFields(String path, Object o) throws ReflectiveOperationException {
    Class<?> of = o.getClass();
    for (; of.getClassLoader() != null; of = of.getSuperclass()) {
      Field[] fields = of.getDeclaredFields();
      Arrays.sort(fields, Comparator.comparing(Field::getName));
      for (Field field : fields)
        if (!Modifier.isStatic(field.getModifiers())) field(path + "." + field.getName(), field, o);
    }
    return of;
  }

  private void content(String path, Object o) {
    boolean isUnordered = o.getClass() == HashMap.class || o.getClass() == HashSet.class
        || o.getClass() == java.util.Hashtable.class || o instanceof PriorityQueue;
    if (o instanceof Map<?, ?> map) {
      fact(path + ".size()", map.size());
      for (Map.Entry<?, ?> entry : inOrder(new ArrayList<>(map.entrySet()), isUnordered, e -> e.getKey())) {
        value(path + ".keySet()", entry.getKey());
        value(path + ".get(" + known(entry.getKey()) + ")", entry.getValue());
      }
    } else if (o instanceof Collection<?> collection) {
      fact(path + ".size()", collection.size());
      List<Object> all = inOrder(new ArrayList<>(collection), isUnordered, element -> element);
      for (int i = 0; i < all.size(); ++i) value(path + "[" + i + "]", all.get(i));
    } else if (o instanceof java.util.concurrent.atomic.AtomicReference<?> reference) {
      value(path + ".get()", reference.get());
    } else if (o instanceof Map.Entry<?, ?> entry) {
      value(path + ".getKey()", entry.getKey());
      value(path + ".getValue()", entry.getValue());
    } else if (o instanceof java.util.concurrent.locks.ReentrantLock lock) {
      fact(path + ".getHoldCount()", lock.getHoldCount());
      fact(path + ".isFair()", lock.isFair());
    } else if (o instanceof java.io.OutputStreamWriter writer) {
      fact(path + ".getEncoding()", writer.getEncoding());
    } else if (o instanceof java.io.InputStreamReader reader) {
      fact(path + ".getEncoding()", reader.getEncoding());
    } else if (o instanceof java.util.logging.Logger logger) {
      fact(path + ".getName()", logger.getName());
    } else if (o instanceof java.lang.ref.Reference<?> reference) {
      value(path + ".get()", reference.get());
    } else if (o instanceof ThreadLocal<?> local) {
      value(path + ".get()", local.get());
    } else if (o instanceof Throwable thrown) {
      value(path + ".getMessage()", thrown.getMessage());
    } else if (o instanceof CharSequence || o instanceof Number || o instanceof java.util.BitSet
        || o instanceof java.util.Locale || o instanceof java.nio.charset.Charset
        || o instanceof java.util.concurrent.atomic.AtomicBoolean) {
      fact(path, o instanceof CharSequence ? "\"" + o + "\"" : o);
    }
  }

  private <T> List<T> inOrder(List<T> all, boolean isUnordered, java.util.function.Function<T, Object> key) {
    if (isUnordered) all.sort(Comparator.comparing(one -> String.valueOf(known(key.apply(one)))));
    return all;
  }
}
