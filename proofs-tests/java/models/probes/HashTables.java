import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.*;

// judges java/util/HashMap: size isEmpty get getOrDefault containsKey containsValue remove clear computeIfAbsent compute merge equals hashCode containsAll
// judges java/util/HashSet: add remove toArray addAll containsAll retainAll hashCode
// judges java/util/LinkedHashMap:
// judges java/util/AbstractMap: <init>
// judges java/util/Dictionary: <init>
// judges java/util/Hashtable: get containsKey put remove forEach replaceAll equals hasMoreElements nextElement
// judges java/util/concurrent/ConcurrentHashMap: get computeIfAbsent computeIfPresent compute merge containsValue hashCode putAll
// judges java/util/stream/Collectors:
public class HashTables {
  enum Suit { CLUBS, HEARTS, SPADES }

  record Cell(int x, int y) {}

  static final class Tag {
    int id;
    Tag(int id) { this.id = id; }
    @Override public boolean equals(Object o) { return o instanceof Tag t && t.id == id; }
    @Override public int hashCode() { return id >> 1; }
  }

  /** A digest of all results, in their order. */
  static final class Log {
    int digest;
    void add(Object result) { digest = 33 * digest + Objects.hashCode(result); }
    void addAll(Map<?, ?> map) { for (Map.Entry<?, ?> e : map.entrySet()) add(e); }
  }

  private static <K> int changes(Map<K, Integer> map, K a, K b, K c, K known) {
    Log log = new Log();
    log.add(map.put(known, 1));
    log.add(map.get(a));
    log.add(map.put(a, 2));
    log.add(map.put(b, 3));
    log.add(map.remove(c));
    log.add(map.containsKey(known));
    log.add(map.putIfAbsent(c, 4));
    log.add(map.getOrDefault(a, 5));
    log.add(map.containsValue(2));
    log.add(map.size());
    log.addAll(map);
    for (Iterator<Integer> values = map.values().iterator(); values.hasNext(); ) if (values.next() == 3) values.remove();
    log.add(map.remove(a, 2));
    log.add(map.replace(c, 6));
    map.forEach((key, value) -> log.add(value));
    map.clear();
    log.add(map.isEmpty());
    log.add(map.put(b, 7));
    log.addAll(map);
    return log.digest;
  }

  private static int functions(Map<Integer, Integer> map, int a, int b, int c) {
    Log log = new Log();
    log.add(map.merge(a, 1, Integer::sum));
    log.add(map.computeIfAbsent(b, key -> 2));
    log.add(map.compute(c, (key, old) -> old == null ? 3 : null));
    log.add(map.merge(1, 4, Integer::sum));
    log.add(map.computeIfPresent(b, (key, old) -> old + 5));
    log.addAll(map);
    return log.digest;
  }

  // with: 17, 33, 1
  // with: 1, 1, 2
  public static int hashed(int a, int b, int c) { return changes(new HashMap<>(), a, b, c, 1); }

  // with: 6, 4, 2
  public static int growing(int a, int b, int c) { return changes(new HashMap<>(1), a, b, c, null); }

  // with: 3, 2, 3
  public static int linked(int a, int b, int c) { return changes(new LinkedHashMap<>(4, 0.75f, true), a, b, c, 1); }

  // with: 17, 33, 1
  public static int concurrent(int a, int b, int c) { return changes(new ConcurrentHashMap<>(), a, b, c, 1); }

  // with: 12, 23, 1
  public static int synchronised(int a, int b, int c) { return changes(new Hashtable<>(), a, b, c, 1); }

  // with: "Aa", "BB"
  public static int strings(String a, String b) { return changes(new HashMap<>(), a, b, "Aa", "a"); }

  // with: 2, 3
  public static int mixedKeys(int a, int b) { return changes(new HashMap<Object, Integer>(), new Tag(a), new Cell(a, b), new Tag(b), new Cell(2, 3)); }

  // with: 17, 33, 49
  // with: 1, 1, 1
  public static int hashedFunctions(int a, int b, int c) { return functions(new HashMap<>(2), a, b, c); }

  // with: 17, 33, 49
  public static int concurrentFunctions(int a, int b, int c) { return functions(new ConcurrentHashMap<>(), a, b, c); }

  // concrete only
  public static int treeBins(byte first) {
    Map<Integer, Integer> map = new HashMap<>();
    for (int i = 0; i < 9; i++) map.merge(first + 16 * i, i, Integer::sum);
    Log log = new Log();
    log.addAll(map);
    return log.digest;
  }

  // with: 1, 2, 2
  // with: 1, 2, 3
  public static int failsFast(int a, int b, int c) {
    Map<Integer, Integer> map = new HashMap<>();
    map.put(a, 1);
    map.put(b, 2);
    for (int value : map.values()) map.put(c, value);
    return map.computeIfAbsent(2, key -> map.remove(a));
  }

  // with: 2, 3
  // with: 2, 4
  public static boolean changedKey(int before, int after) {
    Tag tag = new Tag(before);
    Set<Tag> tags = new HashSet<>(List.of(tag));
    tag.id = after;
    return tags.contains(tag);
  }

  // with: 20, 4, 3
  public static int sets(int a, int b, int c) {
    Log log = new Log();
    HashSet<Integer> set = new HashSet<>(List.of(3, 4));
    log.add(set.remove(c));
    log.add(set.add(a));
    log.add(set.add(b));
    log.add(Arrays.asList(((Set<?>) set.clone()).toArray()));
    set.spliterator().forEachRemaining(log::add);
    log.add(new HashSet<>(List.of(Suit.values()[a & 1], Suit.values()[b & 2], Suit.HEARTS)).size());
    return log.digest;
  }

  // with: 1, 2, 2
  // with: 1, 7, 7
  // with: 9, 8, 7
  public static int immutable(int a, int b, int c) {
    return Map.of(a, 1, b, 2, 7, 3).getOrDefault(c, 0) + (Set.of(1, 2, 3, 4, 5).contains(a) ? 4 : 0) + (Set.of(a, b, 10, 11).contains(2) ? 8 : 0);
  }

  private static int wholes(Map<Integer, Integer> map, int a, int b) {
    Log log = new Log();
    Map<Integer, Integer> source = new HashMap<>();
    source.put(a, 1);
    source.put(b, 2);
    map.putAll(source);
    log.add(map.equals(source));
    log.add(source.keySet().containsAll(map.keySet()));
    map.replaceAll((key, value) -> value + 1);
    log.add(source.equals(map));
    log.add(map);
    log.add(source);
    return log.digest;
  }

  // with: 12, 1
  public static int wholeTable(int a, int b) { return wholes(new Hashtable<>(), a, b); }

  // with: 17, 1
  public static int wholeConcurrent(int a, int b) { return wholes(new ConcurrentHashMap<>(), a, b); }

  // with: 1, 2
  public static int wholeSets(int a, int b) {
    Set<Integer> left = new HashSet<>(List.of(1, 2, 3)), right = new HashSet<>(List.of(a, b));
    return List.of(left.containsAll(right), left.retainAll(right), left.hashCode(), left.addAll(right), left).hashCode();
  }

  // with: 3, 2
  public static String duplicates(int a, int b) {
    try {
      return Stream.of(a & 7, b & 7).collect(Collectors.toMap(n -> n >> 1, n -> "v")).get(1);
    } catch (IllegalStateException e) {
      return e.getMessage();
    }
  }

  // with: "a", "b"
  public static String properties(String key, String asked) {
    Properties defaults = new Properties(), own = new Properties(defaults);
    defaults.setProperty("b", "default");
    own.setProperty(key, "own");
    return own.getProperty(asked, "none");
  }
}
