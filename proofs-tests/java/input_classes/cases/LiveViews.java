import java.util.*;

// A view reads as a usual collection does while nothing changes its source. Each Open method can fail.
enum LiveViews {
  ONLY;

  private final String[] slots = {"a"};
  private final Map<String, Integer> table = new HashMap<>();
  private final Map<String, Integer> recent = new LinkedHashMap<>(4, 1, true);
  private final List<String> source = new ArrayList<>();
  private List<String> fixed = new ArrayList<>();
  private List<String> computed = new ArrayList<>();
  private List<String> part = new ArrayList<>();
  private Set<String> keys = new HashSet<>();
  private Set<String> used = new HashSet<>();

  void wrap() { fixed = Arrays.asList(slots); }

  void repeat() { computed = Collections.nCopies(2, "a"); }

  void halve() { computed = List.of("a", "b").subList(0, 1); }

  void watch() { keys = table.keySet(); used = recent.keySet(); }

  void cut() { part = source.subList(0, 0); }

  void grow() { source.add("a"); recent.put("a", 1); recent.put("b", 2); }

  boolean isIdle() { return fixed.isEmpty(); }

  String first() { return fixed.isEmpty() ? null : fixed.get(0); }

  int copies() { return computed == null ? 0 : computed.size(); }

  int count() { int n = 0; if (keys != null) for (String key : keys) n++; return n; }

  void appendOpen() { fixed.add("b"); }

  void sharedArrayOpen() {
    if (fixed.isEmpty()) return;
    String before = fixed.get(0);
    slots[0] = before == null ? "a" : null;
    assert fixed.get(0) != null || before == null;
  }

  void sharedMapOpen() {
    if (keys == null || table == null) return;
    boolean wasEmpty = keys.isEmpty();
    table.put("a", 1);
    assert keys.isEmpty() == wasEmpty;
  }

  void reorderedOpen() { if (used != null && recent != null) for (String key : used) recent.get("a"); }

  int staleOpen() { return part == null ? 0 : part.size(); }
}
