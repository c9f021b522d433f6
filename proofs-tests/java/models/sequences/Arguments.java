// SPDX-License-Identifier: Apache-2.0
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Drives a sequence of calls and prints what it observes. This class runs both on a JVM and in heapsum. Each public
 * method named {@code any...} supplies the arguments of its result type.
 */
public final class Arguments {
  private static final String[] STRINGS = {"", "a", "b", ", ", "ab", "a%sb%n", "%s%s%s", null};
  private static final int MANY = 40;

  private static final StringBuilder LINE = new StringBuilder();
  private static int seed;
  private static Runnable otherCall;
  private static boolean isNested;
  private static Iterator<?> live;

  private Arguments() {}

  private static int below(int limit) {
    seed = seed * 1103515245 + 12345;
    return (seed >>> 8) % limit;
  }

  /** Records a call that the subject has made, on itself or on an argument. */
  static void note(String event) { LINE.append(' ').append(event); }

  /** Makes three sequences. Two begin with a call of each method, one of them on a collection with many elements. */
  static <T> void drive(String name, int methods, Supplier<T> constructor, Calls<T> calls, int firstSeed) {
    seed = firstSeed;
    for (int round = 0; round < 3; round++) {
      LINE.append(name).append(" new:");
      T subject = constructor.get();
      otherCall = () -> observe(calls, subject, below(methods));
      live = null;
      if (round == 1) fill(subject);
      for (int step = 0; step < methods + MANY / 2; step++) {
        observe(calls, subject, round < 2 && step < methods ? (step + round * methods / 2) % methods : below(methods));
        if (live != null) observe(Arguments::advance, live, below(4));
        System.out.println(LINE);
        LINE.setLength(0);
        LINE.append(name);
      }
      LINE.setLength(0);
    }
  }

  /** The methods of a subject, by number. */
  interface Calls<T> {
    Object call(T subject, int which) throws Throwable;
  }

  @SuppressWarnings("unchecked")
  private static void fill(Object subject) {
    if (subject instanceof Map) ((Map<Object, Object>) subject).putAll(map(MANY));
    else if (subject instanceof Collection) ((Collection<Object>) subject).addAll(map(MANY).keySet());
  }

  private static Object advance(Iterator<?> iterator, int which) {
    note(which == 0 ? "remove" : "next");
    if (which > 0) return iterator.next();
    iterator.remove();
    return iterator.hasNext();
  }

  private static <T> void observe(Calls<T> calls, T subject, int which) {
    try {
      Object result = calls.call(subject, which);
      note(result == subject ? "= this" : "= " + shown(result));
    } catch (NullPointerException | ArrayIndexOutOfBoundsException | ArrayStoreException | ClassCastException e) {
      note("throws " + e.getClass().getName());  // heapsum takes any string for the message of the JVM itself
    } catch (Throwable e) {
      note("throws " + e);
    }
  }

  private static String shown(Object result) {
    if (result instanceof Object[] all) return Arrays.toString(all);
    if (result instanceof char[] all) return Arrays.toString(all);
    if (result instanceof byte[] all) return Arrays.toString(all);
    if (result instanceof Map.Entry<?, ?> entry) return entry.getKey() + "=" + entry.getValue();
    if (result instanceof Float number) return "bits " + Float.floatToIntBits(number);
    if (result instanceof Double number) return "bits " + Double.doubleToLongBits(number);
    if (result instanceof Iterator<?> iterator) live = iterator;
    else if (result instanceof Collection<?> view) live = view.iterator();
    else if (result instanceof Enumeration<?> all) live = all.asIterator();
    else if (result instanceof Map<?, ?> map) live = map.entrySet().iterator();
    else if (result instanceof Condition) return "a condition, " + (result instanceof java.io.Serializable);
    else return String.valueOf(result);
    return "an iteration";
  }

  /** A callback may throw, or make another call on the subject. */
  private static Integer callback(Object argument) {
    note("callback(" + argument + ")");
    int choice = below(12);
    if (choice == 0) throw new IllegalStateException("callback");
    if (choice == 1 && !isNested) {
      isNested = true;
      otherCall.run();
      isNested = false;
    }
    return choice == 2 ? null : choice;
  }

  private static Map<Object, Object> map(int size) {
    Map<Object, Object> all = new LinkedHashMap<>();
    for (int i = 0; i < size; i++) all.put(size == MANY ? 7 * i : below(6), i);
    return all;
  }

  public static boolean anyBoolean() { return below(2) == 0; }

  public static byte anyByte() { return (byte) anyInt(); }

  public static short anyShort() { return (short) anyInt(); }

  public static char anyChar() { return "ab,".charAt(below(3)); }

  public static int anyInt() { return below(8) == 0 ? MANY + 1 : below(6) - 1; }

  public static long anyLong() { return anyInt(); }

  public static Object anyObject() { return below(10) == 0 ? null : (Object) below(6); }

  public static String anyString() { return STRINGS[below(STRINGS.length)]; }

  public static CharSequence anyCharSequence() { return anyBoolean() ? anyString() : new StringBuilder("ba"); }

  public static char[] anyChars() { return below(10) == 0 ? null : "abc".toCharArray(); }

  public static byte[] anyBytes() { return below(10) == 0 ? null : new byte[] {'a', 'b', 'c'}; }

  public static Object[] anyObjects() { return new Object[] {anyObject(), anyObject()}; }

  public static List<Object> anyList() { return below(10) == 0 ? null : new ArrayList<>(Arrays.asList(anyObjects())); }

  public static Collection<Object> anyCollection() { return anyList(); }

  public static Map<Object, Object> anyMap() { return below(10) == 0 ? null : map(below(3)); }

  public static Throwable anyThrowable() { return anyBoolean() ? null : new Exception("other"); }

  public static Condition anyCondition() { return anyBoolean() ? null : condition(); }

  public static Consumer<Object> anyConsumer() { return Arguments::callback; }

  public static BiConsumer<Object, Object> anyBiConsumer() { return (a, b) -> callback(a); }

  public static Predicate<Object> anyPredicate() { return a -> callback(a) == null; }

  public static Function<Object, Object> anyFunction() { return Arguments::callback; }

  public static UnaryOperator<Object> anyUnaryOperator() { return Arguments::callback; }

  public static BiFunction<Object, Object, Object> anyBiFunction() { return (a, b) -> callback(a); }

  public static Comparator<Object> anyComparator() { return null; }

  static String string(String start) { return start + anyChar(); }

  static Condition condition() {
    ReentrantLock lock = new ReentrantLock() {
      private static final long serialVersionUID = 1;

      @Override
      public boolean isHeldByCurrentThread() {
        note("isHeldByCurrentThread");
        return super.isHeldByCurrentThread();
      }
    };
    if (anyBoolean()) lock.lock();
    return lock.newCondition();
  }

  static InputStream source() { return new ByteArrayInputStream("one\ntwo\nthree, four and five".getBytes()); }

  static OutputStream sink() {
    return new OutputStream() {
      @Override
      public void write(int b) { note("byte " + b); }

      @Override
      public void close() { note("closed"); }
    };
  }
}
