import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The methods and branches that a run takes in one class and its nested classes. calls/branches.hpp explains their names. */
public final class Branches {
  private static final Set<String> TAKEN = new HashSet<>();
  private static final Map<String, Map<Integer, String>> CASES = new HashMap<>();  // by the default of their switch
  private static String pending;  // this jump is taken unless falls() comes next
  private static Thread runner;
  /** The internal name of the class, or null. */
  static String measured;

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
    pending = null;
    runner = Thread.currentThread();
  }

  /** Returns the names since begin(). The set is valid until the next run. */
  static Set<String> end() {
    takes(null);
    runner = null;
    return TAKEN;
  }

  public static void takes(String branch) {
    if (Thread.currentThread() != runner) return;
    if (pending != null) TAKEN.add(pending);
    pending = branch;
  }

  public static void falls(String branch) {
    if (Thread.currentThread() == runner) pending = branch;
  }

  public static void selects(int key, String otherwise) {
    if (Thread.currentThread() == runner) takes(CASES.get(otherwise).getOrDefault(key, otherwise));
  }
}
