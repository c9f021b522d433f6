import java.io.*;
import java.lang.ref.*;
import java.lang.reflect.Array;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Logger;

/** Models of native methods, and of the JDK's calls into the JVM. */
@SuppressWarnings("deprecation")
public class Platform {
  enum Side { LEFT, RIGHT }

  static final class Copied implements Cloneable {
    int n;
    Copied copy() throws CloneNotSupportedException { return (Copied) clone(); }
  }

  private static int bits(boolean... all) {
    int bits = 0;
    for (boolean one : all) bits = 2 * bits + (one ? 1 : 0);
    return bits;
  }

  // judges java/lang/Double: compare equals doubleToRawLongBits doubleToLongBits longBitsToDouble
  // judges java/lang/Float: compare equals floatToRawIntBits floatToIntBits intBitsToFloat
  // with: 0.0, -0.0, Float.NaN
  public static long floats(double a, double b, float c) {
    return Double.compare(a, b) + 4 * Float.compare(c, 0f) + 16 * bits(Double.valueOf(a).equals(b), Float.valueOf(c).equals(c))
        ^ Double.doubleToLongBits(Double.longBitsToDouble(Double.doubleToRawLongBits(a)))
        ^ Float.floatToIntBits(Float.intBitsToFloat(Float.floatToRawIntBits(c)));
  }

  // judges java/lang/Math: sqrt
  // judges java/lang/StrictMath: sqrt
  // concrete only
  public static double roots(double a) { return Math.sqrt(a) + StrictMath.sqrt(a + 1); }

  // judges java/lang/Class: desiredAssertionStatus getSuperclass isArray isInterface isPrimitive isEnum isInstance cast
  // judges java/lang/Class: getComponentType getSimpleName getEnumConstants getName
  // with: 0
  // with: 1
  // with: 2
  // with: 3
  public static String classes(int which) {
    Class<?> c = which == 0 ? int[].class : which == 1 ? Comparable.class : which == 2 ? int.class : Side.class;
    return c.getName() + c.getSimpleName() + bits(c.isArray(), c.isInterface(), c.isPrimitive(), c.isEnum(), c.isInstance(Side.LEFT),
        c.getSuperclass() == null, c.getComponentType() == int.class, c.getEnumConstants() == null, c.cast(null) == null,
        Platform.class.desiredAssertionStatus());
  }

  // judges java/lang/Enum: valueOf equals
  // judges java/util/EnumMap:
  // judges java/util/EnumSet:
  // with: "RIGHT"
  public static int enums(String name) {
    Side side = Side.valueOf(name);
    Map<Side, Integer> map = new EnumMap<>(Side.class);
    map.put(side, 1);
    return bits(side.equals(Side.RIGHT), map.containsKey(Side.LEFT), EnumSet.complementOf(EnumSet.of(side)).contains(Side.LEFT));
  }

  // judges java/lang/Object: equals hashCode clone
  // judges java/lang/ref/Reference: get clear
  // judges java/lang/ref/SoftReference: <init> get
  // judges java/lang/ref/WeakReference: <init>
  // judges java/lang/System: gc lineSeparator
  // judges java/util/Random: <init>
  // judges java/io/ObjectStreamField: <init>
  public static int objects(int n) throws Exception {
    Copied one = new Copied();
    one.n = n;
    Reference<Object> weak = new WeakReference<>(one), soft = new SoftReference<>(one);
    soft.clear();
    System.gc();
    new ObjectStreamField("n", int.class);
    return one.copy().n ^ bits(weak.get() != soft, soft.get() == null, one.equals(one.copy()), one.hashCode() == one.hashCode(),
        System.lineSeparator().equals("\n"), new Random().nextInt(1) == 0);
  }

  // judges java/lang/System: arraycopy
  // judges java/util/Arrays: copyOf copyOfRange
  // judges java/lang/reflect/Array: newInstance getLength
  // with: 0, 1, 3
  // with: 2, 0, 2
  public static int arrays(int from, int to, int length) {
    Integer[] all = {1, 2, 3, 4};
    System.arraycopy(all, from, all, to, length);
    return Arrays.hashCode(Arrays.copyOf(all, length + 2)) + Arrays.hashCode(Arrays.copyOfRange(all, from, 5))
        + Array.getLength(Array.newInstance(Integer.class, length));
  }

  // judges java/util/ArrayList:
  // judges java/util/LinkedList:
  // judges java/lang/IndexOutOfBoundsException:
  // with: 1, 2, 2
  // with: 0, 0, 3
  public static int indices(int a, int b, int c) {
    List<Integer> array = new ArrayList<>(List.of(1));
    array.add(a, 2);
    List<Integer> linked = new LinkedList<>(array);
    linked.add(b, 3);
    return linked.get(c);
  }

  // judges java/lang/Throwable: <init> getMessage getCause initCause addSuppressed getSuppressed fillInStackTrace
  // judges java/lang/AssertionError: <init>
  // with: "a", false
  public static String throwables(String message, boolean hasCause) {
    Throwable cause = new AssertionError("cause"), thrown = hasCause ? new Throwable(message, cause) : new Throwable(message);
    thrown.initCause(cause).fillInStackTrace().addSuppressed(cause);
    return thrown.getMessage() + thrown.getCause().getMessage() + thrown.getSuppressed().length;
  }

  // judges java/lang/NullPointerException: fillInStackTrace
  // with: "a", false
  public static String nullPointers(String message, boolean hasMessage) {
    Throwable thrown = hasMessage ? new NullPointerException(message) : new NullPointerException();
    return (thrown.fillInStackTrace() == thrown) + " " + thrown.getMessage();
  }

  // judges java/util/concurrent/atomic/AtomicInteger: compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile
  // judges java/util/concurrent/atomic/AtomicInteger: getAndSet lazySet getAndAdd addAndGet getAndIncrement getAndDecrement incrementAndGet decrementAndGet
  // judges java/util/concurrent/atomic/AtomicLong: compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile
  // judges java/util/concurrent/atomic/AtomicLong: getAndSet lazySet getAndAdd addAndGet getAndIncrement getAndDecrement incrementAndGet decrementAndGet
  // with: 2, 2
  public static long counters(int a, int b) {
    AtomicInteger i = new AtomicInteger();
    AtomicLong l = new AtomicLong();
    i.lazySet(a);
    l.lazySet(b);
    return bits(i.compareAndSet(b, 1), i.weakCompareAndSet(1, 2), i.weakCompareAndSetPlain(a, 3), i.weakCompareAndSetVolatile(3, b),
            l.compareAndSet(a, 1), l.weakCompareAndSet(1, 2), l.weakCompareAndSetPlain(b, 3), l.weakCompareAndSetVolatile(3, a))
        + i.getAndSet(a) + i.getAndAdd(b) + i.addAndGet(b) + i.getAndIncrement() + i.incrementAndGet() + i.getAndDecrement() + i.decrementAndGet()
        + l.getAndSet(a) + l.getAndAdd(b) + l.addAndGet(b) + l.getAndIncrement() + l.incrementAndGet() + l.getAndDecrement() + l.decrementAndGet();
  }

  // judges java/util/concurrent/atomic/AtomicBoolean: compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile getAndSet lazySet
  // judges java/util/concurrent/atomic/AtomicReference: compareAndSet weakCompareAndSet weakCompareAndSetPlain weakCompareAndSetVolatile getAndSet lazySet
  public static int flags(boolean a, boolean b) {
    AtomicBoolean f = new AtomicBoolean();
    AtomicReference<Boolean> r = new AtomicReference<>();
    f.lazySet(a);
    r.lazySet(a);
    return bits(f.compareAndSet(b, !b), f.weakCompareAndSet(a, b), f.weakCompareAndSetPlain(b, a), f.weakCompareAndSetVolatile(true, b), f.getAndSet(a),
        r.compareAndSet(b, !b), r.weakCompareAndSet(a, b), r.weakCompareAndSetPlain(b, a), r.weakCompareAndSetVolatile(true, b), r.getAndSet(a));
  }

  // judges java/util/concurrent/locks/ReentrantLock: <init> getHoldCount lock lockInterruptibly tryLock unlock isLocked isHeldByCurrentThread
  // judges java/lang/Thread: sleep yield currentThread interrupt interrupted isInterrupted
  // judges java/lang/ThreadLocal: <init> withInitial initialValue get set remove
  // with: 2
  // with: 3
  // with: 4
  // with: -1
  public static int oneThread(int releases) throws InterruptedException {
    Thread.currentThread().interrupt();
    if (!Thread.currentThread().isInterrupted() || !Thread.interrupted() || Thread.interrupted()) return -1;
    if (releases == 4) Thread.currentThread().interrupt();
    try {
      Thread.sleep(1);
    } catch (InterruptedException e) {
      if (releases != 4 || Thread.interrupted()) return -2;
    }
    Thread.sleep(releases % 2);
    Thread.yield();
    ReentrantLock lock = new ReentrantLock();
    lock.lock();
    lock.lockInterruptibly();
    lock.tryLock();
    for (int i = 0; i < releases; i++) lock.unlock();
    ThreadLocal<Integer> local = ThreadLocal.withInitial(() -> 8), plain = new ThreadLocal<>() {
      @Override protected Integer initialValue() { return super.initialValue(); }
    };
    local.set(lock.getHoldCount());
    if (releases == 3) local.remove();
    return 8 * local.get() + bits(lock.isLocked(), lock.isHeldByCurrentThread(), plain.get() == null);
  }

  // judges java/io/InputStreamReader: <init> read ready close
  // judges java/io/OutputStreamWriter: <init> write append flush close
  // judges java/io/BufferedInputStream:
  // judges java/nio/charset/StandardCharsets:
  public static int streams(char c) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    OutputStreamWriter out = new OutputStreamWriter(bytes, StandardCharsets.UTF_8);
    out.write(c & 127);
    out.append("z").flush();
    InputStreamReader in = new InputStreamReader(new BufferedInputStream(new ByteArrayInputStream(bytes.toByteArray())), StandardCharsets.UTF_8);
    int result = bits(in.ready()) + 4 * in.read() + in.read() + in.read();
    out.close();
    in.close();
    return result;
  }

  // judges java/io/PrintWriter: format
  // judges java/util/Formatter: <init>
  // judges java/util/Locale:
  // with: "a\u00e4\u20ac", 0
  // with: "\ud83d\ude00\ud800", 0
  // with: "\ud83d\ude00\u00e4", 1
  // with: "\u00ff\u0100", 2
  // with: "\ud83d\ude00\udc00", 3
  // with: "\u20ac", 5
  public static int encoded(String text, int set) {
    java.nio.charset.Charset[] sets = {StandardCharsets.UTF_8, StandardCharsets.US_ASCII, StandardCharsets.ISO_8859_1,
                                       StandardCharsets.UTF_16, StandardCharsets.UTF_16BE, StandardCharsets.UTF_16LE};
    return java.util.Arrays.hashCode(text.getBytes(sets[(set & 7) % 6]));
  }

  // with: "\u00f0\u009f\u0098\u0080"
  // with: "\u00e2\u0082a\u00c3\u00a4"
  // with: "\u00ed\u00a0\u0080\u00e0\u0080"
  public static String decoded(String units) {
    byte[] bytes = units.getBytes(StandardCharsets.ISO_8859_1);
    return new String(bytes, StandardCharsets.UTF_8) + new String(bytes, StandardCharsets.US_ASCII)
        + new String(bytes, 1, bytes.length - 1, StandardCharsets.ISO_8859_1);
  }

  // judges java/lang/String: format getBytes intern <init> length hashCode toLowerCase toUpperCase
  // judges java/lang/Integer: toHexString
  // concrete only
  public static String formats(int n) {
    StringWriter text = new StringWriter();
    new PrintWriter(text).format("%d", n).flush();
    String hex = new String(Integer.toHexString(n).getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8).toUpperCase();
    return String.format(Locale.ROOT, "%s %s", text, hex) + hex.toLowerCase().hashCode() + hex.length() + (hex.intern() == "0");
  }

  // judges java/util/logging/Logger: getLogger severe warning info config fine finer finest
  public static boolean logs() {
    Logger log = Logger.getLogger("probe");
    log.severe("a");
    log.warning("b");
    log.info("c");
    log.config("d");
    log.fine("e");
    log.finer("f");
    log.finest("g");
    return true;
  }
}
