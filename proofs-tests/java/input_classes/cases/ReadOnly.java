import java.util.*;

// Code that only reads an immutable collection or a wrapper is decided on usual collections. Each Open method can fail.
enum ReadOnly {
  ONLY;

  private Set<String> words = new HashSet<>();
  private Set<Integer> numbers = new HashSet<>();
  private Map<String, Integer> counts = new HashMap<>();
  private final ArrayList<String> source = new ArrayList<>();
  private List<String> names = List.of();
  private List<String> part = new ArrayList<>();
  private List<List<String>> rows = new ArrayList<>();

  void change() {
    words = Set.of("a");
    numbers = Set.of(1, 2);
    counts = Map.of("a", 1);
    rows = List.of(List.of());
  }

  void wrap() { names = Collections.unmodifiableList(source); }

  void cut() { part = Collections.unmodifiableList(source.subList(0, 0)); }

  int count() { int n = 0; for (String word : words) n++; return n; }

  int keys() { int n = 0; for (String key : counts.keySet()) n++; return n; }

  int size() { return names.size(); }

  List<String> copy() { return new ArrayList<>(names); }

  void visit() { names.forEach(name -> { }); }

  private static long sum(long first, Collection<String> all) { return first + all.size(); }

  long passed() { return sum(1, words); }

  private static void empty(long unused, Collection<String> all) { all.clear(); }

  void passedOpen() { empty(1, words); }

  void keysOpen() { counts.keySet().clear(); }

  void addedOpen() { Collections.addAll(names, "a"); }

  int staleOpen() { return part.size(); }

  List<String> staleCopyOpen() { return new ArrayList<>(part); }

  void copiedRowOpen() { for (List<String> row : new ArrayList<>(rows)) if (row != null) row.clear(); }

  void sourceWrong() { for (String name : names) source.clear(); }

  void orderWrong() {
    Iterator<Integer> all = numbers.iterator();
    if (numbers.size() != 2) return;
    Integer first = all.next(), second = all.next();
    assert first == null || second == null || first != 2 || second != 1;
  }
}
