// total safe; groupsFails violation 28; common safe; purgeFails violation 39; inverse safe; oldest safe; unitFails violation 58; shifts safe; renamedFails violation 72; lowest safe; hits safe; modeFails violation 89
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/** A method whose name ends in Fails has a failing input. No other can fail. */
public class EverydayMaps {
  enum Day { MON, TUE, WED, THU, FRI }

  static final class Tag {
    int id;
    Tag(int id) { this.id = id; }
    @Override public boolean equals(Object o) { return o instanceof Tag t && t.id == id; }
    @Override public int hashCode() { return id; }
  }

  public static int total(int a, int b, int c, int d) {
    Map<Integer, Integer> counts = new HashMap<>();
    for (int n : new int[] {a, b, c, d}) counts.merge(n, 1, Integer::sum);
    int sum = 0;
    for (int count : counts.values()) sum += count;
    assert sum == 4;
    return sum;
  }

  public static int groupsFails(int a, int b, int c) {
    Map<Integer, List<Integer>> byDigit = new HashMap<>();
    for (int n : new int[] {a, b, c}) byDigit.computeIfAbsent(n % 10, k -> new ArrayList<>()).add(n);
    return byDigit.get(a % 10).get(1);
  }

  public static int common(int a, int b, int c, int d) {
    Set<Integer> left = new HashSet<>(List.of(a, b, c));
    left.retainAll(new HashSet<>(List.of(c, d)));
    return 6 / left.size();
  }

  public static void purgeFails(Map<Integer, Integer> stock) {
    if (stock == null) return;
    for (Integer item : stock.keySet()) if (stock.get(item) == null) stock.remove(item);
  }

  public static int inverse(Map<Integer, Integer> ids) {
    if (ids == null) return 0;
    Map<Integer, Integer> back = new HashMap<>();
    for (Map.Entry<Integer, Integer> e : ids.entrySet()) back.put(e.getValue(), e.getKey());
    assert back.size() <= ids.size();
    return back.size();
  }

  public static int oldest(int a, int b, int c, int d) {
    Set<Integer> seen = new LinkedHashSet<>(List.of(a, b, c, d));
    assert seen.iterator().next() == a;
    return seen.size();
  }

  public static int unitFails(String name) {
    if (name == null) return 0;
    return 3600 / Map.of("s", 1, "min", 60, "h", 3600, "ms", 0).getOrDefault(name, 1);
  }

  public static int shifts(Day a, Day b, Day c) {
    Map<Day, Integer> hours = new HashMap<>();
    for (Day day : new Day[] {a, b, c}) hours.merge(day, 8, Integer::sum);
    return 24 / hours.get(b);
  }

  public static int renamedFails(int id, int other) {
    Tag tag = new Tag(id);
    Map<Tag, Integer> uses = new HashMap<>();
    uses.put(tag, 1);
    tag.id = other;
    return uses.get(tag);
  }

  public static int lowest(int a, int b, int c, int d) {
    TreeMap<Integer, Integer> bids = new TreeMap<>();
    for (int n : new int[] {a, b, c, d}) bids.put(n, 1);
    assert bids.firstKey() <= c;
    return bids.get(d);
  }

  public static int hits(long a, long b, long c, long d) {
    Map<Long, Integer> hits = new ConcurrentHashMap<>();
    for (long user : new long[] {a, b, c, d}) hits.merge(user, 1, Integer::sum);
    return 4 / hits.get(a);
  }

  public static char modeFails(Properties settings) {
    return settings == null ? 'r' : settings.getProperty("m", "r").charAt(0);
  }
}
