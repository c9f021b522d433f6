import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads calls from file descriptor 3, a word a thing, makes each in classes that are loaded anew, and says there how it
 * ended, after the number of the call. The program under test cannot know the number, so it cannot answer in our place.
 */
final class Replay {
  private static final int STACK = 64 << 20;
  private static final int SHALLOW_STACK = 2 << 20;
  private static final int FRAMES = 64;

  private final ClassLoader loader;
  private final Map<Integer, Made> made = new HashMap<>();
  private final List<String[]> statics = new ArrayList<>();
  private final List<String> arguments = new ArrayList<>();
  /** The operands of a kept invariant that are neither the receiver nor an argument. */
  private static final int RESULT = 256, OUTER = 257;
  private final List<String[]> assumed = new ArrayList<>(), kept = new ArrayList<>();
  private final Keys keys = new Keys(this::isStub);
  private Object result;
  private Throwable exception;

  /** An object of the input, by what was said of it. */
  private static final class Made {
    final Class<?> of;
    final List<String[]> fields = new ArrayList<>();
    String[] is;
    boolean isFunction;
    boolean isBegun;
    boolean isVisited;
    Object object;

    Made(Class<?> of) {
      this.of = of;
    }
  }

  /** Of a path, and those that are made up. */
  private static final class Classes extends ProgramLoader {
    private final Map<String, byte[]> stubs;
    private final Unknown unknown;

    Classes(URL[] path, Map<String, byte[]> stubs, Unknown unknown) {
      super(null, path);
      this.stubs = stubs;
      this.unknown = unknown;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (name.equals(Lines.Seen.class.getName())) return Lines.Seen.class;
      if (name.equals(Unknown.Answers.class.getName())) return Unknown.Answers.class;
      if (name.equals(Branches.class.getName())) return Branches.class;
      byte[] code = stubs.get(name.replace('.', '/'));
      if (code != null) return define(name, code, null);
      Original original = originalOf(name);
      return define(name, Lines.marked(Branches.marked(name, original.code), unknown.in(name.replace('.', '/'))), original.file);
    }
  }

  private Replay(ClassLoader loader) {
    this.loader = loader;
  }

  public static void main(String[] words) throws Exception {
    FileDescriptor channel = new FileDescriptor();
    Reflection.set(channel, FileDescriptor.class, "fd", 3);
    BufferedReader in = new BufferedReader(new InputStreamReader(new FileInputStream(channel), StandardCharsets.UTF_8));
    PrintStream out = new PrintStream(new FileOutputStream(channel), false, StandardCharsets.UTF_8);
    List<URL> path = new ArrayList<>();
    say(out, "0 ready");
    List<String[]> lines = new ArrayList<>();
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] parts = line.split(" ", -1);
      if (parts[0].equals("path")) {
        path.add(Path.of(URLDecoder.decode(parts[1], StandardCharsets.UTF_8)).toUri().toURL());
        continue;
      }
      lines.add(parts);
      if (!parts[0].equals("run")) continue;
      String number = parts[6];
      parts[6] = "";
      String said = answer(path, lines);
      say(out, number + (isAlone() ? " " : " last ") + said + " |" + Lines.seen());
      lines.clear();
      path.clear();
    }
    Runtime.getRuntime().halt(0);
  }

  private static void say(PrintStream out, String line) {
    out.print(line + "\n");
    out.flush();
  }

  /** No thread of a call goes on. */
  private static boolean isAlone() {
    ThreadGroup own = Thread.currentThread().getThreadGroup();
    Thread[] all = new Thread[own.activeCount() + 64];
    // Stack traces are not asked for: those of a deep recursion are long.
    for (int n = own.enumerate(all); n > 0; n--)
      if (all[n - 1] != Thread.currentThread() && all[n - 1].isAlive()) return false;
    return true;
  }

  /** Returns the class files of the lines "class name hex", by name. */
  private static Map<String, byte[]> stubs(List<String[]> lines) {
    Map<String, byte[]> all = new HashMap<>();
    for (String[] line : lines)
      if (line[0].equals("class")) all.put(line[1], java.util.HexFormat.of().parseHex(line[2]));
    return all;
  }

  private static String answer(List<URL> path, List<String[]> lines) throws Exception {
    // An earlier call may have replaced the streams, or overflowed its stack while it held their lock.
    System.setIn(InputStream.nullInputStream());
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    System.setErr(System.out);
    Lines.clear();
    String[] last = lines.get(lines.size() - 1);
    Branches.measured = lines.get(0)[0].equals("measure") ? lines.get(0)[1] : null;
    String[] said = new String[1];
    Thread thread = new Thread(null, () -> {
      // Loaded anew, but for what the runtime has: static fields are as at the start.
      try {
        Unknown unknown = new Unknown(lines);
        said[0] = new Replay(new Classes(path.toArray(new URL[0]), stubs(lines), unknown)).run(lines);
      } catch (Throwable e) {
        said[0] = "cannot " + e;
      }
    }, "replay", has(lines, "shallow") ? SHALLOW_STACK : STACK);
    thread.setDaemon(true);
    thread.start();
    Stopwatch time = new Stopwatch(thread);
    while (thread.isAlive() && time.millis() < Long.parseLong(last[5])) thread.join(Stopwatch.POLL_MILLIS);
    if (Unknown.Answers.failure != null && said[0] == null) return threw(Unknown.Answers.failure);
    return said[0] == null ? (time.hasMostlyWaited() ? "timeout waiting" : "timeout") : said[0].replace('\n', ' ');
  }

  private String run(List<String[]> lines) throws Throwable {
    Thread.currentThread().setContextClassLoader(loader);
    Made last = null;
    for (String[] line : lines)
      switch (line[0]) {
        case "object":
          made.put(Integer.valueOf(line[1]), last = new Made(named(line[2])));
          if (line.length > 3) last.object = Array.newInstance(last.of.getComponentType(), Integer.parseInt(line[3]));
          break;
        case "function":
          made.put(Integer.valueOf(line[1]), last = function(line));
          break;
        case "field": last.fields.add(line); break;
        case "is": last.is = line; break;
        case "static": statics.add(line); break;
        case "argument": arguments.add(line[1]); break;
        case "kept": kept.add(line); break;
        case "assumed": assumed.add(line); break;
        default: break;
      }
    for (Made m : made.values())
      if ((!m.of.isRecord() || m.is != null) && m.object == null) m.object = object(m);
    // What is shared is looked for by its value, so that its value comes first.
    for (Made m : made.values())
      if (m.of.isArray() && m.of.getComponentType().isPrimitive()) fill(m);
    for (Made m : made.values())
      if (isShared(m)) {
        fill(m);
        m.object = shared(m.object);
      }
    for (Made m : made.values()) fillAfterParts(m);
    if (has(lines, "built")) placeKeys();
    for (String[] field : statics) setStatic(field);
    for (String[] line : lines)
      if (line[0].equals("unknown")) answer(line);
      else if (line[0].equals("lambda")) lambda(line);
    Lines.clear();
    String[] call = lines.get(lines.size() - 1);
    State state = has(lines, "observe") ? observing(lines) : null;
    Branches.begin();
    String end = ended(call, method(named(call[1]), call[2], call[3]));
    if (keys.haveMoved) end = "moved " + end;
    if (Branches.measured != null) {
      StringBuilder taken = new StringBuilder("state:");
      for (String branch : Branches.end()) taken.append(java.net.URLEncoder.encode(branch, StandardCharsets.UTF_8)).append(",,");
      return taken + " " + end;
    }
    return state == null ? end : "state:" + state.after(result, exception) + " " + end;
  }

  /** Hashing a key that contains its own table overflows the stack, which would take long with a deep one. */
  private void placeKeys() throws Throwable {
    List<Object> all = new ArrayList<>();
    for (Made m : made.values())
      if (Keys.hasKeys(m.object)) all.add(m.object);
    if (all.isEmpty()) return;
    Throwable[] failure = new Throwable[1];
    Thread thread = new Thread(null, () -> all.forEach(keys::place), "keys", SHALLOW_STACK);
    thread.setUncaughtExceptionHandler((unused, thrown) -> failure[0] = thrown);
    thread.start();
    thread.join();
    if (failure[0] != null) throw failure[0];
  }

  /** An array or map in a field of the JDK is part of the object that holds it. */
  private State observing(List<String[]> lines) {
    State state = new State(lines, loader);
    java.util.Set<String> held = new java.util.HashSet<>();
    for (Made m : made.values())
      for (String[] field : m.fields)
        if (field[1].startsWith("java/") && !field[2].matches("key|value|item")) held.add(field[3]);
    new java.util.TreeMap<>(made).forEach((number, m) ->
        state.input("#" + number, m.object, !held.contains("#" + number) || !(m.of.isArray() || m.object instanceof Map)));
    return state;
  }

  private static boolean has(List<String[]> lines, String word) {
    for (String[] line : lines)
      if (line[0].equals(word)) return true;
    return false;
  }

  /** A lawful element has code, so a collection may ask for its order. */
  private boolean isStub(Object o) {
    if (o == null || o.getClass().getName().startsWith("heapsum.Lawful")) return false;
    return ((Classes) loader).stubs.containsKey(o.getClass().getName().replace('.', '/'));
  }

  private void lambda(String[] line) throws ReflectiveOperationException {
    Class<?> owner = Class.forName(line[1].replace('/', '.'), false, loader);
    for (Made m : made.values())
      if (m.is == null && !isEnum(m.of) && owner.isInstance(m.object))
        Reflection.setLambda(m.object, owner, line[2], named(line[3]), line[4], line[5], line[6].equals("true"));
  }

  /** A lambda of the program. It looks up what it captures when it is called, since that may refer back to it. */
  private Made function(String[] line) throws ReflectiveOperationException {
    MethodType site = MethodType.fromMethodDescriptorString(line[2], loader);
    Made m = new Made(site.returnType());
    m.isFunction = true;
    m.object = Reflection.function(m.of, named(line[3]), line[4], line[5], () -> {
      Object[] captured = new Object[site.parameterCount()];
      for (int i = 0; i < captured.length; ++i) {
        captured[i] = Array.get(Array.newInstance(site.parameterType(i), 1), 0);
        for (String[] field : m.fields)
          if (field[2].equals("captured" + i)) captured[i] = value(field[3], site.parameterType(i));
      }
      return captured;
    });
    return m;
  }

  private Object object(Made m) throws ReflectiveOperationException {
    if (m.is != null && !isShared(m)) {
      Object held = Reflection.get(null, named(m.is[1]), m.is[2]);
      if (!m.of.isInstance(held)) throw new IllegalStateException("the static field has another object");
      return held;
    }
    return isEnum(m.of) ? constant(m) : m.of == String.class ? new String() : Reflection.make(m.of);
  }

  /** The constructor of a record may check or copy its components, so they must be complete before it runs. */
  private void fillAfterParts(Made m) throws ReflectiveOperationException {
    if (m.isVisited) return;
    m.isVisited = true;
    for (String[] field : m.fields) {
      String value = field[field.length - 1];
      if (value.startsWith("#")) fillAfterParts(made.get(Integer.valueOf(value.substring(1))));
    }
    if (!isShared(m) && !(m.of.isArray() && m.of.getComponentType().isPrimitive())) fill(m);
  }

  private void fill(Made m) throws ReflectiveOperationException {
    for (String[] field : m.fields)
      if (m.of.isArray()) Array.set(m.object, Integer.parseInt(field[1]), value(field[2], m.of.getComponentType()));
      else if (!m.of.isRecord() && !isEnum(m.of) && !m.isFunction) set(m.object, field);
  }

  private static boolean isShared(Made m) {
    return m.is != null && m.is[2].equals("-");
  }

  /** The string of the pool, or the box of the cache. */
  private static Object shared(Object of) {
    if (of instanceof String) return ((String) of).intern();
    if (of instanceof Integer) return Integer.valueOf((Integer) of);
    if (of instanceof Long) return Long.valueOf((Long) of);
    if (of instanceof Short) return Short.valueOf((Short) of);
    if (of instanceof Byte) return Byte.valueOf((Byte) of);
    if (of instanceof Character) return Character.valueOf((Character) of);
    return Boolean.valueOf((Boolean) of);
  }

  private static boolean isEnum(Class<?> of) {
    return Enum.class.isAssignableFrom(of);
  }

  /** The constant that an object of the input stands for. */
  private Object constant(Made m) {
    Class<?> of = m.of.isEnum() ? m.of : m.of.getSuperclass();
    int ordinal = 0;
    for (String[] field : m.fields)
      if (field[2].equals("ordinal")) ordinal = Integer.parseInt(field[3]);
    Object[] all = of.getEnumConstants();
    if (ordinal < 0 || ordinal >= all.length)
      throw new IllegalStateException("an enum has only its constants");
    return all[ordinal];
  }

  private Object record(Made m) throws ReflectiveOperationException {
    if (m.isBegun) throw new IllegalStateException("a record cannot contain itself");
    m.isBegun = true;
    RecordComponent[] parts = m.of.getRecordComponents();
    Class<?>[] types = new Class<?>[parts.length];
    Object[] values = new Object[parts.length];
    for (int i = 0; i < parts.length; ++i) {
      types[i] = parts[i].getType();
      for (String[] field : m.fields)
        if (field[2].equals(parts[i].getName())) values[i] = value(field[3], types[i]);
      if (values[i] == null && types[i].isPrimitive()) values[i] = Array.get(Array.newInstance(types[i], 1), 0);
    }
    Constructor<?> constructor = m.of.getDeclaredConstructor(types);
    constructor.setAccessible(true);
    return constructor.newInstance(values);
  }

  private void set(Object object, String[] line) throws ReflectiveOperationException {
    Class<?> owner = named(line[1]);
    Class<?> type = Reflection.typeOf(owner, line[2]);
    if (type != null) Reflection.set(object, owner, line[2], value(line[3], type));
  }

  /** A final field gets only an object that could be its initial one, as earlier calls have left it. */
  private void setStatic(String[] line) throws ReflectiveOperationException {
    Class<?> owner = named(line[1]);
    Class<?> type = Reflection.typeOf(owner, line[2]);
    if (type != null && isFinal(owner, line[2]) && !mayStandFor(value(line[3], type), Reflection.get(null, owner, line[2])))
      throw new IllegalStateException("no initializer gives the final field " + line[2] + " this value");
    set(null, line);
  }

  /** Takes a static field, or an access path that begins with one and does not end early. */
  private static boolean isFinal(Class<?> owner, String path) {
    int dot = path.lastIndexOf('.');
    Class<?> holder = dot < 0 ? owner : Reflection.get(null, owner, path.substring(0, dot)).getClass();
    for (Class<?> c = holder; c != null; c = c.getSuperclass())
      for (Field field : c.getDeclaredFields())
        if (field.getName().equals(path.substring(dot + 1))) return Modifier.isFinal(field.getModifiers());
    return false;
  }

  private static boolean mayStandFor(Object value, Object initial) {
    if (value == null || initial == null) return value == initial;
    Class<?> of = initial.getClass();
    if (value.getClass() != of) return false;
    if (of.isArray()) return Array.getLength(value) == Array.getLength(initial);
    boolean isImmutable = of == String.class || of == Class.class || isEnum(of) || MethodType.methodType(of).hasWrappers();
    return !isImmutable || initial.equals(value);
  }

  private Object value(String text, Class<?> type) throws ReflectiveOperationException {
    if (text.equals("null")) return null;
    if (text.startsWith("#")) {
      Made m = made.get(Integer.valueOf(text.substring(1)));
      if (m.object == null) m.object = record(m);
      return m.object;
    }
    if (type == boolean.class) return text.equals("1");
    long number = Long.parseLong(text);
    if (type == byte.class) return (byte) number;
    if (type == short.class) return (short) number;
    if (type == char.class) return (char) number;
    if (type == int.class) return (int) number;
    if (type == float.class) return Float.intBitsToFloat((int) number);
    if (type == double.class) return Double.longBitsToDouble(number);
    return number;
  }

  /** What the calls of a method that answers anything are to answer. */
  private void answer(String[] line) throws ReflectiveOperationException {
    Class<?> type = MethodType.fromMethodDescriptorString(line[3], loader).returnType();
    for (int i = 4; i < line.length; ++i) Unknown.Answers.add(Unknown.key(line), value(line[i], type));
  }

  private Class<?> named(String internal) throws ClassNotFoundException {
    return Class.forName(internal.replace('/', '.'), true, loader);
  }

  private Executable method(Class<?> of, String name, String descriptor) throws ReflectiveOperationException {
    Class<?>[] types = MethodType.fromMethodDescriptorString(descriptor, loader).parameterArray();
    if (name.equals("<init>")) return of.getDeclaredConstructor(types);
    for (Class<?> c = of; c != null; c = c.getSuperclass())
      for (Method m : c.getDeclaredMethods())
        if (m.getName().equals(name) && java.util.Arrays.equals(m.getParameterTypes(), types)) return m;
    return of.getMethod(name, types);  // a default method
  }

  private String ended(String[] call, Executable method) throws Throwable {
    Class<?>[] types = method.getParameterTypes();
    Object[] values = new Object[types.length];
    // A main that does not look at its words is not given any.
    for (int i = 0; i < arguments.size(); ++i) values[i] = value(arguments.get(i), types[i]);
    Object receiver = call[4].equals("static") ? null : value("#0", Object.class);
    if (!call[4].equals("static") && receiver == null) throw new IllegalStateException("no receiver");
    try {
      for (String[] invariant : assumed) assertKept(invariant, receiver, values);
    } catch (AssertionError invalid) {
      return "cannot build an input that satisfies the invariant";
    }
    try {
      result = null;
      try {
        result = invoke(method, receiver, values);
      } finally {
        for (String[] invariant : kept) assertKept(invariant, receiver, values);
      }
    } catch (Throwable thrown) {
      exception = thrown;
    }
    if (Unknown.Answers.failure != null) exception = Unknown.Answers.failure;
    if (exception == null) return "returned";
    return keys.failsAlike(exception) ? "cannot add a key whose own code fails" : threw(exception);
  }

  /** The words are: kept or assumed, class, method, static or virtual, file, line, and the numbers of the operands. */
  private void assertKept(String[] words, Object receiver, Object[] values) throws Throwable {
    Class<?> owner = named(words[1]);
    Object[] operands = new Object[words.length - 6];
    boolean isOfResult = false;
    for (int i = 0; i < operands.length; ++i) {
      int number = Integer.parseInt(words[6 + i]);
      isOfResult |= number == RESULT;
      operands[i] = number == 0 ? receiver : number == RESULT ? result : number == OUTER ? outer(receiver, owner) : values[number - 1];
    }
    boolean isStatic = words[3].equals("static");
    Object[] given = isStatic ? operands : new Object[0];
    for (Method m : owner.getDeclaredMethods())
      if (m.getName().equals(words[2]) && m.getParameterCount() == given.length) {
        if (isStatic ? isOfResult && !m.getParameterTypes()[0].isInstance(result) : !owner.isInstance(operands[0])) return;
        AssertionError broken = new AssertionError(words[2] + " does not return true");
        try {
          if (!Boolean.FALSE.equals(invoke(m, isStatic ? null : operands[0], given))) return;
        } catch (Throwable thrown) {
          broken.initCause(thrown);
        }
        broken.setStackTrace(new StackTraceElement[] {new StackTraceElement(owner.getName(), words[2], words[4], Integer.parseInt(words[5]))});
        throw broken;
      }
    throw new IllegalStateException("no invariant " + words[2]);
  }

  /** Returns the nearest object of the class around an inner object, or null. */
  private static Object outer(Object inner, Class<?> wanted) throws IllegalAccessException {
    for (Class<?> c = inner.getClass(); c != null; c = c.getSuperclass())
      for (java.lang.reflect.Field f : c.getDeclaredFields())
        if (f.getName().startsWith("this$")) {
          f.setAccessible(true);
          Object next = f.get(inner);
          return next == null || wanted.isInstance(next) ? next : outer(next, wanted);
        }
    return null;
  }

  /** A method handle reaches private code of the JDK too, but each new signature makes the JVM generate classes. */
  private static Object invoke(Executable target, Object receiver, Object[] values) throws Throwable {
    Class<?> owner = target.getDeclaringClass();
    if (owner.getModule().isNamed() || isEnum(owner))
      return Reflection.call(receiver, owner, target instanceof Method ? target.getName() : "<init>", target.getParameterTypes(), values);
    target.setAccessible(true);
    try {
      return target instanceof Method method ? method.invoke(receiver, values) : ((Constructor<?>) target).newInstance(values);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }

  private static String threw(Throwable thrown) {
    StringBuilder said = new StringBuilder("threw " + thrown.getClass().getName());
    StackTraceElement[] frames = thrown.getStackTrace();
    for (int i = 0; i < Math.min(frames.length, FRAMES); ++i)
      if (!isOfHelper(frames[i]))
        said.append(' ').append(frames[i].getFileName()).append(':').append(frames[i].getLineNumber());
    return said.toString();
  }

  /** The helper's frames are not reported: a file of the program may have the same name as one of ours. */
  private static boolean isOfHelper(StackTraceElement frame) {
    return ("app".equals(frame.getClassLoaderName()) && frame.getModuleName() == null)
        || frame.getClassName().startsWith("jdk.internal.reflect.");
  }
}
