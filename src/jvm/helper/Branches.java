import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The methods and branches that a run takes in one class and its nested classes. calls/branches.hpp explains their names. */
public final class Branches {
  private static final int IFEQ = 153, IF_ICMPEQ = 159, IF_ACMPEQ = 165, IFNULL = 198;
  private static final Set<String> TAKEN = new HashSet<>();
  private static final Map<String, Map<Integer, String>> CASES = new HashMap<>();  // by the default of their switch
  private static Thread runner;
  /** The internal name of the class, or null. */
  static String measured;
  /** Where a run would take this branch of a jump, it takes the other. Null if there is none. */
  static String negated;

  static boolean isMeasured(String className) {
    return measured != null && (className.replace('.', '/') + "$").startsWith(measured + "$");
  }

  /** A class that has no room for the calls runs without them. */
  static byte[] marked(String className, byte[] code) {
    try {
      return isMeasured(className) ? Branching.marked(code) : code;
    } catch (RuntimeException e) {
      return code;
    }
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
    runner = Thread.currentThread();
  }

  /** Returns the names since begin(). The set is valid until the next run. */
  static Set<String> end() {
    runner = null;
    return TAKEN;
  }

  /** The branch belongs to a conditional jump. */
  static boolean isOfJump(String branch) {
    return branch.indexOf('#') > 0 && (branch.endsWith("j") || branch.endsWith("f"));
  }

  public static void takes(String branch) {
    if (Thread.currentThread() == runner) TAKEN.add(branch);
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
    TAKEN.add(branch);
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
