import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The methods and branches that a run takes in one class and its nested classes. calls/branches.hpp explains their names. */
public final class Branches {
  private static final int IASTORE = 79, SASTORE = 86, IFEQ = 153, IF_ICMPEQ = 159, IF_ACMPEQ = 165, IFNULL = 198;
  private static final Set<String> TAKEN = new HashSet<>(), WRITTEN = new HashSet<>(), LINKED = new HashSet<>();
  private static final Map<String, Map<Integer, String>> CASES = new HashMap<>();  // by the default of their switch
  private static Thread runner;
  private static boolean isNoting;
  /** The call that is about to enter a method. The latest method that was entered, and the call that did it. */
  private static String calling, entered, caller;
  /** The internal name of the class, or null. */
  static String measured;
  static Set<String> alsoMeasured = Set.of();
  /** Where a run would take this branch of a jump, it takes the other; a write of this name is dropped, or with an "r" stores null. */
  static String negated;

  static boolean isMeasured(String className) {
    String name = className.replace('.', '/');
    return measured != null && ((name + "$").startsWith(measured + "$") || alsoMeasured.contains(name));
  }

  /** A class that has no room for the calls runs without them. */
  static byte[] marked(String className, byte[] code) {
    return marked(className, code, false);
  }

  static byte[] marked(String className, byte[] code, boolean isWatched) {
    if (!isWatched && !isMeasured(className)) return code;
    // A method that fills a large table has no room to watch its stores.
    for (boolean watchesArrays : new boolean[] {true, false})
      try {
        return Branching.marked(code, watchesArrays);
      } catch (RuntimeException e) {
        continue;
      }
    return code;
  }

  /** A handler of this type is a goal. The type is an internal name, or null for any exception. */
  static boolean isNamedHandler(String type) {
    return type != null && !type.equals("java/lang/Throwable");
  }

  /** Returns the name of the default branch. */
  static String addSwitch(String site, int[] keys) {
    Map<Integer, String> cases = new HashMap<>();
    for (int key : keys) cases.put(key, site + "=" + key);
    CASES.put(site + "d", cases);
    return site + "d";
  }

  static void begin() {
    TAKEN.clear();
    WRITTEN.clear();
    LINKED.clear();
    calling = caller = null;
    runner = Thread.currentThread();
    isNoting = true;
  }

  /** The names of the next run join those since begin(). */
  static void resume() {
    runner = Thread.currentThread();
  }

  /** The next run has this fault, and is faster because it notes no names. */
  static void beginWithFault(String fault) {
    runner = Thread.currentThread();
    isNoting = false;
    calling = caller = null;
    negated = fault;
  }

  /** Measures this thread from now on, or none if it is null. Returns the previous one. */
  static Thread replaceRunner(Thread next) {
    Thread previous = runner;
    runner = next;
    return previous;
  }

  /** Returns the names since begin(). The set is valid until the next run. */
  static Set<String> end() {
    runner = null;
    return TAKEN;
  }

  /** Returns the branches of conditional jumps, and the writes that changed a field or an element, since begin(). */
  static Set<String> jumpsAndWrites() {
    Set<String> all = new TreeSet<>(WRITTEN);
    for (String branch : TAKEN) if (branch.indexOf('#') > 0 && (branch.endsWith("j") || branch.endsWith("f"))) all.add(branch);
    return all;
  }

  /** Returns all names since begin(). A write of an object is also there with an "r", for its redirection. */
  static Set<String> met() {
    Set<String> all = new HashSet<>(TAKEN);
    all.addAll(WRITTEN);
    for (String write : LINKED) all.add(write + "r");
    return all;
  }

  static boolean hasMet(String name) {
    return TAKEN.contains(name) || WRITTEN.contains(name) || name.endsWith("r") && LINKED.contains(name.substring(0, name.length() - 1));
  }

  /** A write is watched unless it is in a constructor, where the field cannot always be read. */
  static boolean isWatched(String owner, String method) {
    return !owner.startsWith("java/") && !method.contains(".<init>(");
  }

  /** Returns the descriptor of the value that the instruction stores into an array; null unless it is such a store, outside initializers. */
  static String storedType(int opcode, String method) {
    if (opcode < IASTORE || opcode > SASTORE || method.contains(".<")) return null;
    char letter = "IJFDLBCS".charAt(opcode - IASTORE);
    return letter == 'L' ? "Ljava/lang/Object;" : String.valueOf(letter);
  }

  /** The callee may be a setter. Dropping the call is then a fault of its own, since the setter's write serves all callers. */
  static boolean maySet(String owner, String name, String descriptor) {
    return !owner.startsWith("java/") && !owner.equals("Probes$Hit") && !name.equals("<init>") && !descriptor.startsWith("()")
        && (descriptor.endsWith(")V") || descriptor.endsWith(")L" + owner + ";") || name.startsWith("set"));
  }

  public static void calls(String call) {
    if (Thread.currentThread() == runner) calling = call;
  }

  public static void enters(String method) {
    if (Thread.currentThread() != runner) return;
    entered = method;
    caller = calling;
    calling = null;
    takes(method);
  }

  /** Returns the descriptor of the method `written` for a field of this type. */
  static String descriptorOfWritten(String field) {
    String type = field.length() > 1 ? "Ljava/lang/Object;" : "JFD".contains(field) ? field : "I";
    return "(" + type + type + "Ljava/lang/String;)" + type;
  }

  static boolean isDropped(boolean changes, String write) {
    if (!changes || Thread.currentThread() != runner) return false;
    boolean isOfSetter = caller != null && write.startsWith(entered);
    if (isNoting) WRITTEN.add(write);
    if (isNoting && isOfSetter) WRITTEN.add(caller);
    return write.equals(negated) || isOfSetter && caller.equals(negated);
  }

  /** Returns the value that the field or the element gets. */
  public static int written(int value, int old, String write) {
    return isDropped(value != old, write) ? old : value;
  }

  public static long written(long value, long old, String write) {
    return isDropped(value != old, write) ? old : value;
  }

  public static float written(float value, float old, String write) {
    return isDropped(Float.compare(value, old) != 0, write) ? old : value;
  }

  public static double written(double value, double old, String write) {
    return isDropped(Double.compare(value, old) != 0, write) ? old : value;
  }

  public static Object written(Object value, Object old, String write) {
    if (value != null && old != null && Thread.currentThread() == runner) {
      if (isNoting) LINKED.add(write);
      if (negated != null && negated.length() == write.length() + 1 && negated.endsWith("r") && negated.startsWith(write)) return null;
    }
    return isDropped(value != old, write) ? old : value;
  }

  /** Stands in for System.arraycopy. */
  public static void arraycopy(Object source, int from, Object target, int to, int length, String site) {
    Copies.arraycopy(source, from, target, to, length, site);
  }

  /** Gets the result of Arrays.copyOf or copyOfRange. */
  public static Object copied(Object copy, String site) {
    return Copies.copied(copy, site);
  }

  static boolean isNoted() {
    return isNoting && Thread.currentThread() == runner;
  }

  public static void takes(String branch) {
    takesAnew(branch);
  }

  /** Returns whether the run has not taken it before. */
  static boolean takesAnew(String branch) {
    return isNoted() && TAKEN.add(branch);
  }

  static void takeBack(String branch) {
    TAKEN.remove(branch);
  }

  public static Object streams(Object stream, String site) {
    return isNoted() ? StreamSizes.counted(stream, site) : stream;
  }

  /** Decides a jump in its place. The relations are numbered as the opcodes from ifeq on. */
  public static boolean jumps(int a, int b, int relation, String jump, String fall) {
    boolean holds = switch (relation) {
      case 0 -> a == b;
      case 1 -> a != b;
      case 2 -> a < b;
      case 3 -> a >= b;
      case 4 -> a > b;
      default -> a <= b;
    };
    if (Thread.currentThread() != runner) return holds;
    String branch = holds ? jump : fall;
    if (isNoting) TAKEN.add(branch);
    return holds != branch.equals(negated);
  }

  public static boolean jumps(Object a, Object b, int relation, String jump, String fall) {
    return jumps(a == b ? 0 : 1, 0, relation, jump, fall);
  }

  /** Returns the relation of a conditional jump [jvms, 7]. */
  static int relationOf(int opcode) {
    return opcode >= IFNULL ? opcode - IFNULL : (opcode - IFEQ) % 6;
  }

  /** The jump has one operand, and compares it with 0 or null. */
  static boolean isUnary(int opcode) {
    return opcode < IF_ICMPEQ || opcode >= IFNULL;
  }

  static boolean isOfObjects(int opcode) {
    return opcode >= IF_ACMPEQ;
  }

  static String descriptorOfJumps(int opcode) {
    return (isOfObjects(opcode) ? "(Ljava/lang/Object;Ljava/lang/Object;" : "(II") + "ILjava/lang/String;Ljava/lang/String;)Z";
  }

  public static void selects(int key, String otherwise) {
    if (Thread.currentThread() == runner) takes(CASES.get(otherwise).getOrDefault(key, otherwise));
  }
}
