// treePut inconclusive; treeFirst inconclusive; setAdd inconclusive; setOrder inconclusive; queue inconclusive; queueOrder inconclusive; count safe; keys safe; removed safe; setRemove safe; linked safe; deque safe; threeInTree violation 21; inSet violation 22; twoInSet violation 23; nullValue violation 24; named violation 25; otherOrder violation 26; equalInQueue violation 27; untyped violation 28; afterRemoval violation 29; grown violation 30; unnamed violation 31; ofAnyType violation 32
import java.util.*;

/** Maps, sets and queues of the input are ones that calls can build. */
class Whole {
  // These fail on no such collection.
  static void treePut(TreeMap<Integer, String> m, int k) { if (m != null && m.comparator() == null) { m.put(k, "a"); assert m.containsKey(k); } }
  static int treeFirst(TreeMap<Integer, String> m) { return m == null || m.isEmpty() || m.comparator() != null ? 0 : m.firstKey(); }
  static void setAdd(TreeSet<String> s) { if (s != null) s.add("a"); }
  static void setOrder(TreeSet<Integer> s) { if (s != null && s.comparator() == null && s.size() > 1) assert s.first() < s.last(); }
  static void queue(PriorityQueue<Integer> q, Integer x) { if (q != null && x != null) q.add(x); }
  static void queueOrder(PriorityQueue<Integer> q) { if (q != null && q.comparator() == null && q.size() > 1) assert q.poll() <= q.poll(); }
  static void count(HashMap<Integer, String> m) { if (m == null) return; int n = 0; for (Integer k : m.keySet()) n++; assert n == m.size(); }
  static void keys(HashMap<Integer, String> m) { if (m != null) for (Integer k : m.keySet()) assert m.containsKey(k); }
  static void removed(Set<Integer> s, Integer k) { if (s != null) { s.remove(k); assert !s.contains(k); } }
  static void setRemove(Set<Integer> s, Integer k) { if (s != null && s.contains(k)) assert s.remove(k); }
  static void linked(LinkedHashMap<Integer, String> m) { if (m != null && !m.isEmpty()) m.keySet().iterator().next(); }
  static void deque(ArrayDeque<String> d) { if (d != null && d.isEmpty()) assert d.peek() == null; }

  // These do: nothing is assumed that rules them out.
  static void threeInTree(TreeMap<Integer, String> m, Integer a, Integer b) { if (m != null && m.size() == 3 && m.comparator() == null && a != b) assert m.firstKey() != 7; }
  static void inSet(Set<Integer> s) { if (s != null) for (Integer x : s) assert x == null || x != 70000; }
  static void twoInSet(HashSet<Integer> s) { if (s != null) assert !(s.contains(null) && s.contains(2)); }
  static void nullValue(Map<Integer, String> m) { if (m != null && m.containsKey(1)) m.get(1).length(); }
  static void named(Set<String> s) { if (s != null) assert !s.contains("a"); }
  static void otherOrder(LinkedHashSet<Integer> s) { if (s != null && s.size() == 2 && s.contains(0)) assert Objects.equals(s.iterator().next(), 0); }
  static void equalInQueue(PriorityQueue<Integer> q) { if (q != null && q.comparator() == null && q.size() > 1) assert q.poll() < q.poll(); }
  static void untyped(TreeSet<Object> s, Integer other) { if (s != null && s.comparator() == null) s.add("a"); }
  static void afterRemoval(TreeSet<Integer> s) { if (s != null && s.pollFirst() != null) assert s.pollFirst() != null; }
  static void grown(ArrayDeque<String> d) { if (d != null) { d.add("a"); assert d.size() != 1; } }
  static void unnamed(Set<Long> s) { if (s != null) for (Object o : s) assert o == null; }
  static <T> void ofAnyType(TreeSet<T> s) { if (s != null && s.comparator() == null) for (Object o : s) assert o == null; }
}
