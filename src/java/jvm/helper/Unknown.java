/** Methods that answer what they are told to, call by call, and then null, false or 0. */
final class Unknown {
  /** JBSE's own class ends the JVM at a failed assertion, and a replay needs its stack. */
  private static final String FAILS = "jbse/meta/Analysis.fail()V";
  private final java.util.Map<String, java.util.Map<String, String>> all = new java.util.HashMap<>();

  Unknown(Iterable<String[]> lines) {
    Answers.ALL.clear();
    Answers.failure = null;
    all.put("jbse/meta/Analysis", new java.util.HashMap<>(java.util.Map.of("fail()V", FAILS)));
    for (String[] line : lines)
      if (line[0].equals("unknown"))
        all.computeIfAbsent(line[1], owner -> new java.util.HashMap<>()).put(line[2] + line[3], key(line));
  }

  static String key(String[] line) {
    return line[1] + "." + line[2] + line[3];
  }

  /** The keys of those of a class, by name and descriptor. */
  java.util.Map<String, String> in(String owner) {
    return all.getOrDefault(owner, java.util.Map.of());
  }

  /** What such methods call. */
  public static final class Answers {
    private static final java.util.Map<String, java.util.ArrayDeque<Object[]>> ALL = new java.util.HashMap<>();

    /** The first failed assertion of JBSE. It ends the run there, so it counts whatever a handler does with it. */
    static volatile AssertionError failure;

    static void add(String key, Object answer) {
      ALL.computeIfAbsent(key, k -> new java.util.ArrayDeque<>()).add(new Object[] {answer});
    }

    public static Object next(String key) {
      java.util.ArrayDeque<Object[]> left = ALL.get(key);
      return left == null || left.isEmpty() ? null : left.poll()[0];
    }

    public static void nextV(String key) {
      if (!key.equals(FAILS)) return;
      if (failure == null) failure = new AssertionError();
      throw failure;
    }

    public static boolean nextZ(String key) {
      Object given = next(key);
      return given != null && (Boolean) given;
    }

    public static char nextC(String key) {
      Object given = next(key);
      return given == null ? 0 : (Character) given;
    }

    private static Number number(String key) {
      Object given = next(key);
      return given == null ? 0 : (Number) given;
    }

    public static byte nextB(String key) {
      return number(key).byteValue();
    }

    public static short nextS(String key) {
      return number(key).shortValue();
    }

    public static int nextI(String key) {
      return number(key).intValue();
    }

    public static long nextJ(String key) {
      return number(key).longValue();
    }

    public static float nextF(String key) {
      return number(key).floatValue();
    }

    public static double nextD(String key) {
      return number(key).doubleValue();
    }
  }
}
