import java.time.Clock;
import java.time.MonthDay;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Makes a value vary from run to run if it depends on a clock, on chance or on the machine, so that no test asserts it.
 * Probing passes the result of each such call through a method of Varied.
 */
final class Surroundings {
  /** Begins the name of a method that Probing adds for a method reference to such a call. */
  static final String BRIDGE = "heapsum$varied$";
  private static final boolean ARE_VARIED = Boolean.getBoolean("heapsum.varied");
  private static final long STEP = ((400L * 24 + 5) * 60 + 7) * 60_000;  // changes every field of a date
  private static final long[] PAUSES = {1_001, 61_003};  // between two readings of a clock, in milliseconds
  /** By the identity of a system property's value. The properties stay as they are, since the JDK needs them. */
  private static final Map<String, String> OTHER_MACHINE = ARE_VARIED ? otherProperties() : Map.of();
  private static final SplittableRandom CHANCE = new SplittableRandom(1);
  private static long run, readings;

  /** The method of Varied that takes and returns the result of a call. */
  enum Reading {
    NONE("", ""), MILLIS("millis", "J"), NANOS("nanos", "J"), AMOUNT("amount", "J"), COUNT("count", "I"), INDEX("index", "I"),
    FRACTION("fraction", "D"), VARIABLE("variable", "Ljava/lang/String;"), PROPERTY("property", "Ljava/lang/String;"),
    RESULT("object", "Ljava/lang/Object;"), NEW_OBJECT("object", "Ljava/lang/Object;"), UNORDERED("unordered", "Ljava/lang/Object;");

    final String method, descriptor;

    Reading(String method, String type) {
      this.method = method;
      descriptor = "(" + type + ")" + type;
    }

    boolean needsCast() {
      return this == RESULT || this == NEW_OBJECT || this == UNORDERED;
    }
  }

  private static Map<String, String> otherProperties() {
    Map<String, String> plausible = Map.of(
        "os.name", "Windows 11", "os.arch", "ppc", "user.home", "/home/someone", "java.version", "99.0.1",
        "java.specification.version", "99", "java.class.version", "143.0", "file.separator", "\\", "path.separator", ";");
    Map<String, String> all = new IdentityHashMap<>();
    for (String name : System.getProperties().stringPropertyNames())
      if (name.startsWith("java.") || name.startsWith("os.") || name.startsWith("sun.") || name.equals("user.name"))
        all.put(System.getProperty(name), System.getProperty(name) + "1");
    plausible.forEach((name, value) -> all.put(System.getProperty(name), value));
    return all;
  }

  /** The call stands in a class with this superclass, whose constructor leaves no object on the stack. */
  static Reading readingOf(String owner, String name, String descriptor, String superclass) {
    if (!ARE_VARIED || !owner.startsWith("java/")) return Reading.NONE;
    if (name.equals("<init>")) return isUnseeded(owner, descriptor) && !owner.equals(superclass) ? Reading.NEW_OBJECT : Reading.NONE;
    if (owner.startsWith("java/time/") && name.equals("now") && !descriptor.contains("Clock")) return Reading.RESULT;
    if (owner.equals("java/time/Clock") && name.startsWith("system")) return Reading.RESULT;
    return switch (owner.substring(owner.lastIndexOf('/') + 1) + "." + name) {
      case "Calendar.getInstance", "GregorianCalendar.getInstance" -> Reading.RESULT;
      case "Set.of", "Set.copyOf", "Map.of", "Map.ofEntries", "Map.copyOf", "Stream.collect" -> Reading.UNORDERED;
      case "System.currentTimeMillis" -> Reading.MILLIS;
      case "System.nanoTime" -> Reading.NANOS;
      case "System.getenv" -> descriptor.startsWith("()") ? Reading.NONE : Reading.VARIABLE;
      case "System.getProperty", "Properties.getProperty" -> Reading.PROPERTY;
      case "Runtime.maxMemory", "Runtime.totalMemory", "Runtime.freeMemory" -> Reading.AMOUNT;
      case "Runtime.availableProcessors", "Runtime$Version.feature", "Runtime$Version.major" -> Reading.COUNT;
      case "Math.random", "StrictMath.random", "ThreadLocalRandom.nextDouble" -> descriptor.equals("()D") ? Reading.FRACTION : Reading.NONE;
      case "ThreadLocalRandom.nextInt" -> descriptor.equals("(I)I") ? Reading.INDEX : Reading.NONE;
      default -> Reading.NONE;
    };
  }

  /** A serializable function keeps its method, which it names when it is read back. */
  static boolean createsFunction(String linkerOwner, String linker) {
    return linkerOwner.equals("java/lang/invoke/LambdaMetafactory") && linker.equals("metafactory");
  }

  /** Returns the descriptor of a static method that makes the call. A captured receiver has exactly the type that its call site gives it. */
  static String bridgeType(String owner, String name, String descriptor, boolean hasReceiver, String callSite) {
    if (name.equals("<init>")) return descriptor.substring(0, descriptor.length() - 1) + "L" + owner + ";";
    if (!hasReceiver) return descriptor;
    String captured = callSite.substring(1, callSite.indexOf(')'));
    return "(" + (captured.isEmpty() ? "L" + owner + ";" : captured) + descriptor.substring(1);
  }

  /** The constructor takes its value from the clock or from chance. */
  private static boolean isUnseeded(String owner, String descriptor) {
    if (owner.equals("java/util/GregorianCalendar")) return !descriptor.startsWith("(I");
    return (owner.equals("java/util/Date") || owner.equals("java/util/Random")) && descriptor.equals("()V");
  }

  /** Each run has another date, and time passes between its readings. */
  private static long shift() {
    if (run != Probes.runs) readings = 0;
    run = Probes.runs;
    long hash = run * 0x9e3779b97f4a7c15L >> 40;
    return STEP * (1 + Math.floorMod(hash, 24)) + readings++ * PAUSES[Math.floorMod(hash >> 8, PAUSES.length)];
  }

  /** A few runs would miss a rare outcome, so most numbers are the least or the greatest. The others end a loop that draws again. */
  private static synchronized double extreme(double least, double drawn, double greatest) {
    int way = CHANCE.nextInt(9);
    return way == 0 ? drawn : way % 2 == 0 ? least : greatest;
  }

  private static final class Extremes extends Random {
    private static final long serialVersionUID = 1;
    private boolean isUnseeded = true;

    @Override public synchronized void setSeed(long seed) {
      super.setSeed(seed);
      isUnseeded = false;
    }

    @Override public int nextInt(int bound) {
      return isUnseeded ? (int) extreme(0, super.nextInt(bound), bound - 1) : super.nextInt(bound);
    }

    @Override public double nextDouble() {
      return isUnseeded ? Varied.fraction(super.nextDouble()) : super.nextDouble();
    }

    @Override public float nextFloat() {
      return isUnseeded ? (float) extreme(Float.MIN_NORMAL, super.nextFloat(), Math.nextDown(1f)) : super.nextFloat();
    }
  }

  public static final class Varied {
    public static long millis(long now) { return now + shift(); }
    public static long nanos(long now) { return now + shift() * 1_000_000; }
    public static long amount(long bytes) { return (long) extreme(bytes / 8, bytes, bytes * 256); }
    public static int count(int real) { return (int) extreme(1, real + 1, real + 63); }
    public static int index(int drawn) { return (int) extreme(0, drawn, drawn); }
    public static double fraction(double drawn) { return extreme(1e-12, drawn, 1 - 1e-12); }

    public static Object unordered(Object result) { return DrawnOrders.watched(result); }

    public static String property(String value) { return OTHER_MACHINE.getOrDefault(value, value); }

    /** The sandbox hides most of the environment. Most parsers accept a digit. */
    public static String variable(String value) { return value == null ? "1" : value + "1"; }

    /** Changes a mutable object in place. */
    public static Object object(Object now) {
      if (now instanceof Random) return new Extremes();
      long shift = shift();
      if (now instanceof Date date) date.setTime(date.getTime() + shift);
      if (now instanceof Calendar calendar) calendar.setTimeInMillis(calendar.getTimeInMillis() + shift);
      if (now instanceof Clock clock) return Clock.offset(clock, java.time.Duration.ofMillis(shift));
      if (now instanceof MonthDay day) return MonthDay.from((Temporal) object(day.atYear(2000)));
      for (ChronoUnit unit : List.of(ChronoUnit.MILLIS, ChronoUnit.DAYS, ChronoUnit.MONTHS, ChronoUnit.YEARS))
        if (now instanceof Temporal time && time.isSupported(unit)) return time.plus(shift / unit.getDuration().toMillis(), unit);
      return now;
    }
  }
}
