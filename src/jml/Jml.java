package heapsum;

/** What clauses of contracts call. */
public final class Jml {
  private Jml() {}

  /** A run in which it is false is none of the contract's; the lowered one is excluded. */
  public static void assume(boolean condition) {
    if (!condition) throw new Unassumed();
  }

  @SuppressWarnings("serial") public static final class Unassumed extends RuntimeException {}

  /** Unknown; a virtual machine is not asked. */
  public static int anyInt() { return 0; }

  /** So that any exception may be caught around it. */
  public static void mayThrow() throws Throwable {}

  /** What there is at entry can be reached from these. */
  public static void atEntry(Object root) {
    JmlEntry.begin();
    JmlEntry.add(root);
  }
  public static void entered() {
    JmlEntry.begin();
    JmlEntry.look();
  }
  public static boolean isFresh(Object o) { return o != null && !JmlEntry.has(o); }

  // What may differ where nothing else does.
  public interface Part { boolean is(Object o, Object place); }

  public static Part field(Part more, Object of, Class<?> in, String name) {
    Object field = JmlEntry.field(in, name);
    return (o, place) -> place.equals(field) && (o == of || o instanceof Class) || more != null && more.is(o, place);
  }
  public static Part fields(Part more, Object of) {
    return (o, place) -> o == of && o != null || more != null && more.is(o, place);
  }
  public static Part objects(Part more, Class<?> of) {
    return (o, place) -> of.isInstance(o) || more != null && more.is(o, place);
  }
  public static Part elements(Part more, Object of) { return fields(more, of); }
  public static Part element(Part more, Object of, int index) {
    return (o, place) -> o == of && place.equals(index) || more != null && more.is(o, place);
  }

  public static boolean unchanged(Part but) throws Throwable { return JmlEntry.isAsItWas(but); }

  // What was remembered at entry, and is asked at exit.
  public interface After<R> { boolean test(R result) throws Throwable; }
  public interface AfterBoolean { boolean test(boolean result) throws Throwable; }
  public interface AfterByte { boolean test(byte result) throws Throwable; }
  public interface AfterShort { boolean test(short result) throws Throwable; }
  public interface AfterChar { boolean test(char result) throws Throwable; }
  public interface AfterInt { boolean test(int result) throws Throwable; }
  public interface AfterLong { boolean test(long result) throws Throwable; }
  public interface AfterFloat { boolean test(float result) throws Throwable; }
  public interface AfterDouble { boolean test(double result) throws Throwable; }
  public interface AfterNothing { boolean test() throws Throwable; }

  // Values at entry. One that cannot be computed fails where it is asked for.
  public interface ToObject<T> { T get() throws Throwable; }
  public interface ToInt { int get() throws Throwable; }
  public interface ToLong { long get() throws Throwable; }
  public interface ToFloat { float get() throws Throwable; }
  public interface ToDouble { double get() throws Throwable; }
  public interface ToBoolean { boolean get() throws Throwable; }

  public static final class Old<T> {
    T value;
    Throwable thrown;
    public T get() throws Throwable { if (thrown != null) throw thrown; return value; }
  }
  public static final class OldInt {
    int value;
    Throwable thrown;
    public int get() throws Throwable { if (thrown != null) throw thrown; return value; }
  }
  public static final class OldLong {
    long value;
    Throwable thrown;
    public long get() throws Throwable { if (thrown != null) throw thrown; return value; }
  }
  public static final class OldFloat {
    float value;
    Throwable thrown;
    public float get() throws Throwable { if (thrown != null) throw thrown; return value; }
  }
  public static final class OldDouble {
    double value;
    Throwable thrown;
    public double get() throws Throwable { if (thrown != null) throw thrown; return value; }
  }
  public static final class OldBoolean {
    boolean value;
    Throwable thrown;
    public boolean get() throws Throwable { if (thrown != null) throw thrown; return value; }
  }

  public static <T> Old<T> old(ToObject<T> of) {
    Old<T> old = new Old<>();
    try { old.value = of.get(); } catch (Throwable t) { old.thrown = t; }
    return old;
  }
  public static OldInt old(ToInt of) {
    OldInt old = new OldInt();
    try { old.value = of.get(); } catch (Throwable t) { old.thrown = t; }
    return old;
  }
  public static OldLong old(ToLong of) {
    OldLong old = new OldLong();
    try { old.value = of.get(); } catch (Throwable t) { old.thrown = t; }
    return old;
  }
  public static OldFloat old(ToFloat of) {
    OldFloat old = new OldFloat();
    try { old.value = of.get(); } catch (Throwable t) { old.thrown = t; }
    return old;
  }
  public static OldDouble old(ToDouble of) {
    OldDouble old = new OldDouble();
    try { old.value = of.get(); } catch (Throwable t) { old.thrown = t; }
    return old;
  }
  public static OldBoolean old(ToBoolean of) {
    OldBoolean old = new OldBoolean();
    try { old.value = of.get(); } catch (Throwable t) { old.thrown = t; }
    return old;
  }

  /** In a body that declares no exceptions. */
  public static boolean holds(ToBoolean clause) {
    try {
      return clause.get();
    } catch (Throwable t) {
      throw Jml.<RuntimeException>unchecked(t);
    }
  }
  @SuppressWarnings("unchecked")
  private static <E extends Throwable> E unchecked(Throwable t) throws E { throw (E) t; }

  // Arrays of arrays, with their elements.
  public static <T> T[][] copy(T[][] rows) {
    T[][] all = rows.clone();
    for (int i = 0; i < all.length; i++) if (all[i] != null) all[i] = all[i].clone();
    return all;
  }
  public static int[][] copy(int[][] rows) {
    int[][] all = rows.clone();
    for (int i = 0; i < all.length; i++) if (all[i] != null) all[i] = all[i].clone();
    return all;
  }
  public static long[][] copy(long[][] rows) {
    long[][] all = rows.clone();
    for (int i = 0; i < all.length; i++) if (all[i] != null) all[i] = all[i].clone();
    return all;
  }
  public static double[][] copy(double[][] rows) {
    double[][] all = rows.clone();
    for (int i = 0; i < all.length; i++) if (all[i] != null) all[i] = all[i].clone();
    return all;
  }
  public static boolean[][] copy(boolean[][] rows) {
    boolean[][] all = rows.clone();
    for (int i = 0; i < all.length; i++) if (all[i] != null) all[i] = all[i].clone();
    return all;
  }
  public static char[][] copy(char[][] rows) {
    char[][] all = rows.clone();
    for (int i = 0; i < all.length; i++) if (all[i] != null) all[i] = all[i].clone();
    return all;
  }

  public static boolean hasNoNull(Object[] all) {
    if (all == null) return false;
    for (int i = 0; i < all.length; i++) if (all[i] == null) return false;
    return true;
  }

  // Numbers from `low` up to but without `high`; with it, where the name ends in To.
  public interface OfInt { boolean test(int i) throws Throwable; }
  public interface IntOfInt { int get(int i) throws Throwable; }

  public static boolean forAll(int low, int high, OfInt test) throws Throwable {
    for (int i = low; i < high; i++) if (!test.test(i)) return false;
    return true;
  }
  public static boolean forAllTo(int low, int high, OfInt test) throws Throwable {
    for (int i = low; i <= high; i++) if (!test.test(i)) return false;
    return true;
  }
  public static boolean exists(int low, int high, OfInt test) throws Throwable {
    for (int i = low; i < high; i++) if (test.test(i)) return true;
    return false;
  }
  public static boolean existsTo(int low, int high, OfInt test) throws Throwable {
    for (int i = low; i <= high; i++) if (test.test(i)) return true;
    return false;
  }
  public static int numberOf(int low, int high, OfInt test) throws Throwable {
    int n = 0;
    for (int i = low; i < high; i++) if (test.test(i)) n++;
    return n;
  }
  public static int numberOfTo(int low, int high, OfInt test) throws Throwable {
    int n = 0;
    for (int i = low; i <= high; i++) if (test.test(i)) n++;
    return n;
  }
  public static int sum(int low, int high, IntOfInt value) throws Throwable {
    int n = 0;
    for (int i = low; i < high; i++) n += value.get(i);
    return n;
  }
  public static int sumTo(int low, int high, IntOfInt value) throws Throwable {
    int n = 0;
    for (int i = low; i <= high; i++) n += value.get(i);
    return n;
  }

  // Objects that fields lead to.
  public interface Next<T> { Object[] of(T object) throws Throwable; }
  public interface Of<T> { boolean test(T object) throws Throwable; }
  public interface IntOf<T> { int get(T object) throws Throwable; }

  @SuppressWarnings("unchecked")
  public static <T> Reach<T> reach(T start, Next<T> next) throws Throwable {
    Reach<T> all = new Reach<>();
    all.add(start);
    for (Item at = all.first; at != null; at = at.next) {
      Object[] more = next.of((T) at.object);
      for (int i = 0; i < more.length; i++) all.add(more[i]);
    }
    return all;
  }

  static final class Item {
    Object object;
    Item next;
  }

  public static final class Reach<T> {
    Item first, last;
    int size;

    void add(Object o) {
      if (o == null || has(o)) return;
      Item item = new Item();
      item.object = o;
      if (last == null) first = item; else last.next = item;
      last = item;
      size++;
    }
    public boolean has(Object o) {
      for (Item at = first; at != null; at = at.next) if (at.object == o) return true;
      return false;
    }
    public boolean contains(Object o) { return has(o); }
    public int size() { return size; }
    public boolean isEmpty() { return first == null; }
    @SuppressWarnings("unchecked")
    public boolean forAll(Of<T> test) throws Throwable {
      for (Item at = first; at != null; at = at.next) if (!test.test((T) at.object)) return false;
      return true;
    }
    @SuppressWarnings("unchecked")
    public boolean exists(Of<T> test) throws Throwable {
      for (Item at = first; at != null; at = at.next) if (test.test((T) at.object)) return true;
      return false;
    }
    @SuppressWarnings("unchecked")
    public int numberOf(Of<T> test) throws Throwable {
      int n = 0;
      for (Item at = first; at != null; at = at.next) if (test.test((T) at.object)) n++;
      return n;
    }
    @SuppressWarnings("unchecked")
    public int sum(IntOf<T> value) throws Throwable {
      int n = 0;
      for (Item at = first; at != null; at = at.next) n += value.get((T) at.object);
      return n;
    }
  }

  // What mocks remember of their calls. Loops count their rounds, so that --unwind cuts none.
  public static final class Values {
    long number;
    Object object;
    Values more;
    int count;
  }

  public static Values value(Values more, long number) {
    Values v = new Values();
    v.number = number;
    v.more = more;
    v.count = more == null ? 1 : more.count + 1;
    return v;
  }
  public static Values value(Values more, boolean truth) { return value(more, truth ? 1 : 0); }
  public static Values value(Values more, double number) { return value(more, Double.doubleToRawLongBits(number)); }
  public static Values value(Values more, Object object) {
    Values v = value(more, 0);
    v.object = object;
    return v;
  }

  static final class Call {
    Object on;
    int method;  // 0: one that is not pure
    Values given, answer;
    Call earlier;
    int count;
  }

  // The lowered program has models of these.
  private static Call last;
  static Call last() { return last; }
  static void keep(Call call) { last = call; }
  public static void mustThrow() { throw new Unassumed(); }
  public static void mayAssign() { throw new Unassumed(); }

  static boolean equal(Values a, Values b) {
    for (int left = a == null ? 0 : a.count; left > 0; left--, a = a.more, b = b.more)
      if (a.number != b.number || a.object != b.object) return false;
    return true;
  }

  public static void changed(Object on) {
    Call call = new Call();
    call.on = on;
    call.earlier = last();
    call.count = call.earlier == null ? 1 : call.earlier.count + 1;
    keep(call);
  }

  public static void answered(Object on, int method, Values given, Values answer) {
    Call c = last();
    for (int left = c == null ? 0 : c.count; left > 0; left--, c = c.earlier) {
      if (c.method == 0 && c.on == on) break;
      if (c.method == method && c.on == on && equal(c.given, given)) {
        assume(equal(c.answer, answer));
        return;
      }
    }
    changed(on);
    c = last();
    c.method = method;
    c.given = given;
    c.answer = answer;
  }
}

/** The heap at entry, as a virtual machine has it. */
final class JmlEntry {
  private JmlEntry() {}

  private static final java.lang.invoke.MethodHandles.Lookup ALL = lookup();
  private static final java.util.Map<Object, java.util.Map<Object, Object>> HELD = new java.util.IdentityHashMap<>();
  private static final java.util.ArrayDeque<Object> PENDING = new java.util.ArrayDeque<>();

  private static boolean hasLooked;

  /** A test may come after another in the same machine. */
  static void begin() {
    if (hasLooked) HELD.clear();
    hasLooked = false;
  }

  /** One that sees private fields, of the runtime too. */
  private static java.lang.invoke.MethodHandles.Lookup lookup() {
    try {
      Class<?> unsafe = Class.forName("sun.misc.Unsafe");
      java.lang.reflect.Field only = unsafe.getDeclaredField("theUnsafe");
      only.setAccessible(true);
      Object it = only.get(null);
      java.lang.reflect.Field all = java.lang.invoke.MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP");
      Object base = unsafe.getMethod("staticFieldBase", java.lang.reflect.Field.class).invoke(it, all);
      Object offset = unsafe.getMethod("staticFieldOffset", java.lang.reflect.Field.class).invoke(it, all);
      return (java.lang.invoke.MethodHandles.Lookup)
          unsafe.getMethod("getObject", Object.class, long.class).invoke(it, base, offset);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  static java.lang.reflect.Field field(Class<?> in, String name) {
    for (Class<?> c = in; c != null; c = c.getSuperclass())
      for (java.lang.reflect.Field f : c.getDeclaredFields())
        if (f.getName().equals(name)) return f;
    throw new IllegalStateException(in + " has no field " + name);
  }

  /** An object stands for itself, and the class of an object of the program for its static fields. */
  static void add(Object o) {
    if (o == null || HELD.containsKey(o)) return;
    HELD.put(o, new java.util.HashMap<>());
    if (!(o instanceof String) && !(o instanceof ClassLoader) && !(o instanceof Thread)) PENDING.add(o);
    if (!(o instanceof Class)) add(o.getClass());
  }
  static boolean has(Object o) { return HELD.containsKey(o); }

  /** From what was added, and from the class that asks. */
  static void look() {
    try {
      hasLooked = true;
      add(StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
          .walk(frames -> frames.skip(2).findFirst()).get().getDeclaringClass());
      while (!PENDING.isEmpty()) {
        Object o = PENDING.remove();
        java.util.Map<Object, Object> now = contents(o);
        HELD.put(o, now);
        for (java.util.Map.Entry<Object, Object> e : now.entrySet())
          if (!isNumber(o, e.getKey())) add(e.getValue());
      }
    } catch (Throwable t) {
      throw new IllegalStateException(t);
    }
  }

  private static boolean isNumber(Object o, Object place) {
    return place instanceof java.lang.reflect.Field
        ? ((java.lang.reflect.Field) place).getType().isPrimitive()
        : o.getClass().getComponentType().isPrimitive();
  }

  /** Of the compiler, or where the stub of a test counts its calls. */
  private static boolean isForBooks(java.lang.reflect.Field f) {
    return f.isSynthetic() || f.getDeclaringClass().getName().matches(".*Test\\$.*Stub_*");
  }

  /** By field, or by index; of a class of the program its static fields. */
  private static java.util.Map<Object, Object> contents(Object o) throws Throwable {
    java.util.Map<Object, Object> now = new java.util.LinkedHashMap<>();
    if (o.getClass().isArray())
      for (int i = 0; i < java.lang.reflect.Array.getLength(o); i++) now.put(i, java.lang.reflect.Array.get(o, i));
    boolean isClass = o instanceof Class;
    if (isClass && ((Class<?>) o).getModule().isNamed()) return now;
    for (Class<?> c = isClass ? (Class<?>) o : o.getClass(); c != null; c = isClass ? null : c.getSuperclass())
      for (java.lang.reflect.Field f : c.getDeclaredFields()) {
        if (java.lang.reflect.Modifier.isStatic(f.getModifiers()) != isClass || isForBooks(f)) continue;
        java.lang.invoke.MethodHandle get = ALL.unreflectGetter(f);
        now.put(f, isClass ? get.invoke() : get.invoke(o));
      }
    return now;
  }

  static boolean isAsItWas(Jml.Part but) throws Throwable {
    for (java.util.Map.Entry<Object, java.util.Map<Object, Object>> known : HELD.entrySet()) {
      Object o = known.getKey();
      if (known.getValue().isEmpty()) continue;
      for (java.util.Map.Entry<Object, Object> now : contents(o).entrySet()) {
        Object before = known.getValue().get(now.getKey());
        boolean isSame = isNumber(o, now.getKey()) ? before.equals(now.getValue()) : before == now.getValue();
        if (!isSame && (but == null || !but.is(o, now.getKey()))) return false;
      }
    }
    return true;
  }
}
