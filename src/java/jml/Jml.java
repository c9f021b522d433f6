package heapsum;

/** What clauses of contracts call. */
public final class Jml {
  private Jml() {}

  /** A run in which it is false is none of the contract's; the lowered one is excluded. */
  public static void assume(boolean condition) {
    if (!condition) throw new Unassumed();
  }

  @SuppressWarnings("serial") public static final class Unassumed extends RuntimeException {}

  /** The lowered program asserts the condition here, so that one that holds is a property too. */
  public static boolean asserted(boolean condition) { return condition; }

  /** It follows the invariants of a loop, where induction cuts the loop. */
  public static void loopHead() {}

  // The lowered program ends a path at these, as unsupported.
  public static RuntimeException unrepresented() { throw new Unassumed(); }
  static RuntimeException tooLarge() { throw new Unassumed(); }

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
    public T get() { if (thrown != null) throw sneaky(thrown); return value; }
  }
  public static final class OldInt {
    int value;
    Throwable thrown;
    public int get() { if (thrown != null) throw sneaky(thrown); return value; }
  }
  public static final class OldLong {
    long value;
    Throwable thrown;
    public long get() { if (thrown != null) throw sneaky(thrown); return value; }
  }
  public static final class OldFloat {
    float value;
    Throwable thrown;
    public float get() { if (thrown != null) throw sneaky(thrown); return value; }
  }
  public static final class OldDouble {
    double value;
    Throwable thrown;
    public double get() { if (thrown != null) throw sneaky(thrown); return value; }
  }
  public static final class OldBoolean {
    boolean value;
    Throwable thrown;
    public boolean get() { if (thrown != null) throw sneaky(thrown); return value; }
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
      throw sneaky(t);
    }
  }
  /** A clause that throws is false. */
  public static boolean isTrue(ToBoolean clause) {
    try {
      return clause.get();
    } catch (Throwable t) {
      passOn(t);
      return false;
    }
  }
  /** These end a path of the lowered program, so that no handler sees them there. */
  public static void passOn(Throwable t) {
    if (t instanceof Unassumed || t instanceof AssertionError) throw sneaky(t);
  }
  public static RuntimeException sneaky(Throwable t) { return Jml.<RuntimeException>unchecked(t); }
  @SuppressWarnings("unchecked")
  private static <E extends Throwable> E unchecked(Throwable t) throws E { throw (E) t; }

  /** Copies of arrays that nothing writes. */
  public static final class Snapshot {
    public static <T> T[] of(T[] all) { return all.clone(); }
    public static boolean[] of(boolean[] all) { return all.clone(); }
    public static byte[] of(byte[] all) { return all.clone(); }
    public static short[] of(short[] all) { return all.clone(); }
    public static char[] of(char[] all) { return all.clone(); }
    public static int[] of(int[] all) { return all.clone(); }
    public static long[] of(long[] all) { return all.clone(); }
    public static float[] of(float[] all) { return all.clone(); }
    public static double[] of(double[] all) { return all.clone(); }
  }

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

  // Exact arithmetic, where javac has to pick the width.
  public static long add(int a, int b) { return (long) a + b; }
  public static long add(long a, long b) {
    long sum = a + b;
    if (((a ^ sum) & (b ^ sum)) < 0) throw tooLarge();
    return sum;
  }
  public static float add(float a, float b) { return a + b; }
  public static double add(double a, double b) { return a + b; }
  public static String add(String a, Object b) { return a + b; }
  public static String add(Object a, String b) { return a + b; }
  public static String add(String a, String b) { return a + b; }
  public static long subtract(int a, int b) { return (long) a - b; }
  public static long subtract(long a, long b) {
    long difference = a - b;
    if (((a ^ b) & (a ^ difference)) < 0) throw tooLarge();
    return difference;
  }
  public static float subtract(float a, float b) { return a - b; }
  public static double subtract(double a, double b) { return a - b; }
  public static long multiply(int a, int b) { return (long) a * b; }
  public static long multiply(long a, long b) { return product(a, b).toLong(); }
  public static float multiply(float a, float b) { return a * b; }
  public static double multiply(double a, double b) { return a * b; }
  public static long divide(int a, int b) { return (long) a / b; }
  public static long divide(long a, long b) {
    if (a == Long.MIN_VALUE & b == -1) throw tooLarge();
    return a / b;
  }
  public static float divide(float a, float b) { return a / b; }
  public static double divide(double a, double b) { return a / b; }

  // The value as Java computes it, where that is the exact one.
  public static int fit(int plain, long exact) {
    if (plain != exact) throw tooLarge();
    return plain;
  }
  public static long fit(long plain, long exact) {
    if (plain != exact) throw tooLarge();
    return plain;
  }
  public static float fit(float plain, float exact) { return exact; }
  public static double fit(double plain, double exact) { return exact; }
  public static String fit(String plain, String exact) { return exact; }
  public static int index(int plain, long exact) { return plain == exact ? plain : -1; }

  /** An integer of 128 bits. Its sums and comparisons do not branch. */
  public static final class Big {
    public final long high, low;

    Big(long high, long low) { this.high = high; this.low = low; }
    public Big add(Big b) {
      long sum = low + b.low;
      return new Big(high + b.high + ((low & b.low | (low | b.low) & ~sum) >>> 63), sum);
    }
    public Big subtract(Big b) {
      long difference = low - b.low;
      return new Big(high - b.high - ((~low & b.low | (~low | b.low) & difference) >>> 63), difference);
    }
    /** Negative, zero or positive. */
    public long compare(Big b) {
      Big difference = subtract(b);
      return difference.high | (difference.low | -difference.low) >>> 63;
    }
    /** The sum of two such numbers can be compared. */
    public Big checked() {
      if (high >> 60 != high >> 63) throw tooLarge();
      return this;
    }
    public long toLong() {
      if (high != low >> 63) throw tooLarge();
      return low;
    }
  }
  public static Big big(long n) { return new Big(n >> 63, n); }
  public static Big product(long a, long b) {
    if (a == (int) a && b == (int) b) return big(a * b);
    long middle = (a >> 32) * (b & 0xFFFFFFFFL) + ((a & 0xFFFFFFFFL) * (b & 0xFFFFFFFFL) >>> 32);
    long carry = (middle & 0xFFFFFFFFL) + (a & 0xFFFFFFFFL) * (b >> 32);
    return new Big((a >> 32) * (b >> 32) + (middle >> 32) + (carry >> 32), a * b);
  }

  // Quantifiers over integers. E lets a body throw what the method around it does not declare.
  public interface OfInt<E extends Throwable> { boolean test(int i) throws E; }
  public interface LongOfInt<E extends Throwable> { long get(int i) throws E; }
  public interface DoubleOfInt<E extends Throwable> { double get(int i) throws E; }

  @SuppressWarnings("unchecked")
  static boolean testAt(OfInt<?> test, int i) { return ((OfInt<RuntimeException>) test).test(i); }
  @SuppressWarnings("unchecked")
  static long valueAt(LongOfInt<?> value, int i) { return ((LongOfInt<RuntimeException>) value).get(i); }

  // Induction has a rule for each of these two, so their meaning must stay.
  static boolean each(int first, int last, OfInt<?> test, boolean wanted) {
    for (int i = first; i <= last; i++) {
      if (testAt(test, i) != wanted) return false;
      if (i == Integer.MAX_VALUE) break;
    }
    return true;
  }
  static long total(int first, int last, LongOfInt<?> value) {
    long sum = 0;
    for (int i = first; i <= last; i++) {
      sum += valueAt(value, i);
      if (i == Integer.MAX_VALUE) break;
    }
    return sum;
  }

  /** The ints from low + up to high + down, where these sums are exact. */
  public static Range range(int low, int up, int high, int down) {
    if (up > 0 && low > Integer.MAX_VALUE - up || down < 0 && high < Integer.MIN_VALUE - down) return new Range(0, -1);
    return new Range(up < 0 && low < Integer.MIN_VALUE - up ? Integer.MIN_VALUE : low + up,
        down > 0 && high > Integer.MAX_VALUE - down ? Integer.MAX_VALUE : high + down);
  }
  public static Range range(long low, int up, long high, int down) {
    long first = add(low, up), last = add(high, down);
    if (first > Integer.MAX_VALUE | last < Integer.MIN_VALUE) return new Range(0, -1);
    return new Range(first < Integer.MIN_VALUE ? Integer.MIN_VALUE : (int) first,
        last > Integer.MAX_VALUE ? Integer.MAX_VALUE : (int) last);
  }
  /** For a variable that is wider than an int. */
  public static Range wideRange(long low, int up, long high, int down) {
    long first = add(low, up), last = add(high, down);
    return first > last ? new Range(0, -1) : new Range(fit((int) first, first), fit((int) last, last));
  }

  public static final class Range {
    final int first, last;

    Range(int first, int last) { this.first = first; this.last = last; }
    public boolean forAll(OfInt<Throwable> test) { return each(first, last, test, true); }
    public boolean exists(OfInt<Throwable> test) { return !each(first, last, test, false); }
    /** Of values that fit an int. */
    public long sum(LongOfInt<Throwable> value) { return total(first, last, value); }
    @SuppressWarnings("overloads")
    public long checkedSum(LongOfInt<Throwable> value) {
      long sum = 0;
      for (long i = first; i <= last; i++) sum = add(sum, valueAt(value, (int) i));
      return sum;
    }
    @SuppressWarnings({"unchecked", "overloads"})
    public double checkedSum(DoubleOfInt<Throwable> value) {
      double sum = 0;
      for (long i = first; i <= last; i++) sum += ((DoubleOfInt<RuntimeException>) (DoubleOfInt<?>) value).get((int) i);
      return sum;
    }
    public long product(LongOfInt<Throwable> value) {
      long all = 1;
      for (long i = first; i <= last; i++) all = multiply(all, valueAt(value, (int) i));
      return all;
    }
    public long max(LongOfInt<Throwable> value) { return extreme(value, Long.MIN_VALUE, true); }
    public long min(LongOfInt<Throwable> value) { return extreme(value, Long.MAX_VALUE, false); }
    public int maxInt(LongOfInt<Throwable> value) { return (int) extreme(value, Integer.MIN_VALUE, true); }
    public int minInt(LongOfInt<Throwable> value) { return (int) extreme(value, Integer.MAX_VALUE, false); }

    private long extreme(LongOfInt<Throwable> value, long best, boolean isMax) {
      for (long i = first; i <= last; i++) {
        long next = valueAt(value, (int) i);
        if (isMax ? next > best : next < best) best = next;
      }
      return best;
    }
  }

  // Objects that fields lead to.
  public interface Next<T> { Object[] of(T object) throws Throwable; }
  public interface Of<T> { boolean test(T object) throws Throwable; }
  public interface LongOf<T> { long get(T object) throws Throwable; }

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
    /** Of values that fit an int. */
    @SuppressWarnings("unchecked")
    public long sum(LongOf<T> value) throws Throwable {
      long n = 0;
      for (Item at = first; at != null; at = at.next) n += value.get((T) at.object);
      return n;
    }
    @SuppressWarnings("unchecked")
    public long checkedSum(LongOf<T> value) throws Throwable {
      long n = 0;
      for (Item at = first; at != null; at = at.next) n = Jml.add(n, value.get((T) at.object));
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

  /** The JDK fills these fields on demand, and no caller can tell. */
  private static boolean isCache(Object place) {
    if (!(place instanceof java.lang.reflect.Field)) return false;
    java.lang.reflect.Field f = (java.lang.reflect.Field) place;
    return f.getDeclaringClass().getName().startsWith("java.")
        && f.getName().matches("keySet|values|entrySet|navigableKeySet|descendingMap|precision|.*Cache|.*Plus(One|Two)");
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
        if (!isSame && !isCache(now.getKey()) && (but == null || !but.is(o, now.getKey()))) return false;
      }
    }
    return true;
  }
}
