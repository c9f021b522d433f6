// smallBoxes safe; largeBoxes violation 13; givenBox violation 14; viewTwice violation 15; givenViewTwice violation 16; ownViewTwice violation 17; insertionOrder violation 18; concurrentOrder violation 19; missingHashCode violation 20; records safe; recordKey violation 22; enumKey violation 23; threeEntries violation 24; aliases violation 25; table violation 26; concurrent violation 27; concurrentRemoval inconclusive
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/** The models of boxes and hash tables hide no failure. */
class GuardedKeys {
  enum Side { LEFT, RIGHT }
  record Cell(int x, int y) {}
  static final class Bare { final int n; Bare(int n) { this.n = n; } public boolean equals(Object o) { return o instanceof Bare b && b.n == n; } }
  static final class Own extends AbstractMap<String, String> { public Set<Entry<String, String>> entrySet() { return Collections.emptySet(); } }

  static void smallBoxes(byte a, byte b) { Object x = (int) a, y = (int) b; assert (x == y) == (a == b); }
  static void largeBoxes(int a) { Integer x = a, y = a; assert x == y; }
  static void givenBox(Integer x, int a) { Integer y = a; assert x != y; }
  static void viewTwice(int n) { var m = new HashMap<String, String>(); m.keySet(); m.keySet(); assert n != 1; }
  static void givenViewTwice(HashMap<String, String> m, int n) { if (m != null) { m.values(); m.values(); assert n != 1; } }
  static void ownViewTwice(Own m, int n) { if (m != null) { m.keySet(); m.keySet(); assert n != 1; } }
  static void insertionOrder(int a, int b) { var s = new HashSet<Integer>(); s.add(a); s.add(b); assert s.iterator().next() == a; }
  static void concurrentOrder(int a, int b) { var m = new ConcurrentHashMap<Integer, Integer>(); m.put(a, 1); m.put(b, 1); assert m.keys().nextElement() == a; }
  static void missingHashCode(int a) { var s = new HashSet<Bare>(); s.add(new Bare(a)); assert s.contains(new Bare(a)); }
  static void records(HashMap<Cell, String> m) { if (m != null && m.size() == 1) for (Cell c : m.keySet()) assert m.containsKey(c); }
  static void recordKey(HashSet<Cell> s) { assert s == null || !s.contains(new Cell(3, 4)); }
  static void enumKey(HashSet<Side> s) { assert s == null || !s.contains(Side.RIGHT); }
  static void threeEntries(HashSet<Long> s) { assert s == null || !(s.contains(-1L) && s.contains(1L << 40) && s.contains(7L)); }
  static void aliases(HashSet<Integer> s, HashSet<Integer> t, int a) { if (s != null && t != null && t.isEmpty()) { s.add(a); assert !t.contains(a); } }
  static void table(Hashtable<Integer, Integer> t) { if (t != null) assert t.put(70000, 1) == null; }
  static void concurrent(ConcurrentHashMap<Integer, Integer> m) { if (m != null) assert m.merge(-70000, 1, Integer::sum) != 5; }
  static void concurrentRemoval(ConcurrentHashMap<Integer, Integer> m, int a) { if (m != null) { m.remove(a); assert !m.containsKey(a); } }
}
