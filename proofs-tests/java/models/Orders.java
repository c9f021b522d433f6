import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/** The end of a name is the answer. Rests: it fails only in an order that this JDK does not have. Cut: not all orders are covered. */
class Orders {
  private static <M extends Map<? super Integer, ? super Integer>> M filled(M map, int n) { for (int i = 1; i <= n; i++) map.put(i, i); return map; }
  private static Map<Integer, Integer> map(int n) { return filled(new HashMap<Integer, Integer>(), n); }
  private static Hashtable<Integer, Integer> table(int n) { return filled(new Hashtable<Integer, Integer>(), n); }
  private static Map<Integer, Integer> concurrent(int n) { return filled(new ConcurrentHashMap<Integer, Integer>(), n); }
  private static Set<Integer> set(int n) { return new HashSet<>(map(n).keySet()); }
  private static int digits(Iterable<Integer> all) { int n = 0; for (int d : all) n = 8 * n + d; return n; }
  private static int sum(Iterable<Integer> all) { int n = 0; for (int d : all) n += d; return n; }
  private static void walk(Map<Integer, Integer> m) {
    assert digits(m.keySet()) == digits(m.values());
    for (Iterator<Integer> i = m.keySet().iterator(); i.hasNext(); ) if (i.next() == 2) i.remove();
    m.replaceAll((k, v) -> v + 1);
    assert sum(m.values()) == 6;
  }

  static void largerTableRests(HashSet<Integer> s) { if (s != null && s.size() == 1 && s.contains(4)) { s.add(2); assert s.iterator().next() == 4; } }
  static void firstRests() { assert set(2).iterator().next() == 1; }
  static void oneOfAllRests() { assert digits(set(6)) != 0351642; }
  static void symbolicRests(int a) { var s = new HashSet<Integer>(); s.add(0); s.add(a); assert s.iterator().next() == 0; }
  static void arrayRests() { assert set(2).toArray()[0].equals(1); }
  static void streamRests() { assert set(2).stream().findFirst().get() == 1; }
  static void twoTablesRests() { assert digits(set(2)) == digits(set(2)); }
  static void changedRests() { var s = set(2); int was = digits(s); s.add(3); s.remove(3); assert digits(s) == was; }
  static void linkedCopyRests() { assert digits(new LinkedHashSet<>(set(2))) == 012; }
  static void tableRests() { assert table(2).keys().nextElement() == 2; }
  static void tableActionRests() { int[] last = {0}; table(2).forEach((k, v) -> last[0] = k); assert last[0] == 2; }
  static void concurrentRests() { assert digits(concurrent(2).values()) == 012; }
  static void largeCut() { assert digits(set(9)) != 0; }
  static void realFails() { assert set(2).iterator().next() == 2; }
  static void lateFails(int a) { int wanted = 01234; if (a > 0) sum(set(1)); else if (a == -5) { sum(set(1)); wanted = 0; } assert digits(set(4)) == wanted; }
  static void hashedSafe() { walk(map(3)); }
  static void tableSafe() { walk(table(3)); }
  static void concurrentSafe() { walk(concurrent(3)); }
  static void sumSafe() { assert sum(set(6)) == 21; }
  static void linkedSafe() { assert digits(filled(new LinkedHashMap<Integer, Integer>(), 3).keySet()) == 0123; }
  static void setCopySafe() { var s = set(9); assert new HashSet<>(s).equals(s) && s.hashCode() == 45; }
  static void mapCopySafe() { var m = map(9); assert new HashMap<>(m).equals(m) && m.hashCode() == 0; }
  static void immutableCopySafe() { assert Set.copyOf(set(9)).size() == 9; }
}
