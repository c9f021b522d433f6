import java.util.*;

// The inherited elements may be immutable lists. Only code that can get at one is in doubt, and each Open method can fail.
class Heirs extends HashMap<String, List<String>> {
  private final List<String> names = new ArrayList<>();
  private int changes;

  Heirs() { put("host", List.of("here")); }

  void set(String name) { put(name, List.of("yes")); }

  static boolean isSuccess(int status) { return status / 100 == 2; }

  static int apart(int n) {
    List<Integer> own = new ArrayList<>();
    own.add(n);
    return own.size();
  }

  int changes() { return changes; }

  boolean isKnown() { return names.contains("host"); }

  int count() { return size(); }

  boolean has(String name) { return containsKey(name); }

  int length(String name) {
    List<String> all = get(name);
    return all == null ? 0 : all.size();
  }

  void appendOpen(String name) {
    List<String> all = get(name);
    if (all != null) all.add("more");
  }

  void throughSuperOpen() {
    List<String> all = super.get("host");
    if (all != null) all.clear();
  }

  void throughWrapperOpen() {
    List<String> all = Collections.unmodifiableMap(this).get("host");
    if (all != null) all.clear();
  }

  void throughViewOpen() {
    for (List<String> all : values()) if (all != null) all.clear();
  }

  void throughLambdaOpen() { forEach((name, all) -> { if (all != null) all.clear(); }); }

  void throughReferenceOpen() {
    java.util.function.Function<String, List<String>> find = this::get;
    List<String> all = find.apply("host");
    if (all != null) all.clear();
  }

  void throughArrayOpen() {
    Object[] boxed = {this};
    Object all = ((Map<?, ?>) boxed[0]).get("host");
    if (all instanceof List) ((List<?>) all).clear();
  }

  static void throughListOpen(List<Heirs> many) {
    if (many == null || many.isEmpty() || many.get(0) == null) return;
    List<String> all = many.get(0).get("host");
    if (all != null) all.clear();
  }
}
