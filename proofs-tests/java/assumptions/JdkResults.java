// join inconclusive; take inconclusive; cut inconclusive; step safe; lent inconclusive; code inconclusive; bits safe; tags inconclusive; viewed safe; local safe; counted safe; grouped inconclusive
import java.util.*;
import java.util.stream.*;

/** Objects that the JDK allocates, changes or only reads. */
class JdkResults {
  private static final List<?>[] LANES = new List<?>[1];
  private static final Map<Integer, List<String>> GROUPS = Map.copyOf(Stream.of("AB").collect(Collectors.groupingBy(String::length)));
  private static final List<List<String>> ROWS = new ArrayList<>();
  static {
    Arrays.setAll(LANES, ArrayList::new);
    Stream.of("a").map(s -> new ArrayList<>(List.of(s))).forEach(row -> ROWS.add(row));
  }
  static void join() { LANES[0].add(null); assert LANES[0].size() == 1; }
  static void take() { GROUPS.get(2).remove(0); }
  static void cut() { ROWS.get(0).remove(0); }

  static class Tables {
    private static final NavigableMap<Integer, Integer> STEPS = new TreeMap<>(Map.of(0, 5));
    static int step(int n) { return STEPS.floorEntry(Math.max(0, n)).getValue(); }
  }

  static class Others {
    private static final List<Integer> LENT = new ArrayList<>(List.of(1));
    static int lent() { Collections.enumeration(LENT); return LENT.get(0); }
    static int code(Currency c) { return c == null ? 0 : c.getCurrencyCode().length(); }
    static void bits(java.math.BigInteger n) { assert n == null || n.signum() != 0 || n.bitLength() == 0; }
  }

  static class Holder {
    private final List<String> tags = Optional.<List<String>>empty().orElseGet(Collections::emptyList);
    private final List<String> view = Collections.unmodifiableList(new ArrayList<>());
    java.nio.LongBuffer spill;
    int tags() { return tags == null ? 0 : tags.size(); }
    int viewed() { return view.size(); }
    static void local() { Holder h = new Holder(); assert h.tags.isEmpty() && h.spill == null; }
  }

  static class Groups {
    private final Map<String, List<String>> all = new HashMap<>();
    void fill() { all.putAll(Stream.of("a").collect(Collectors.groupingBy(s -> s, Collectors.toUnmodifiableList()))); }
    boolean counted() { return all.isEmpty(); }
    void grouped() { if (all.get("a") != null) all.get("a").clear(); }
  }
}
