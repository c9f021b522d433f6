import java.util.*;

// The comment before a method is its right verdict, model-labelled.
class Bag {
  // equivalent
  static List<Integer> pair(int a, int b) { LinkedList<Integer> l = new LinkedList<>(); l.addFirst(b); l.addFirst(a); return l; }
  // equivalent
  static Set<String> flags(boolean a, boolean b) { Set<String> s = new HashSet<>(2); if (b) s.add("q"); if (a) s.add("a"); return s; }
  // equivalent
  static void replaceLast(ArrayList<Object> l, Object x) { if (l.size() > 0) { l.remove(l.size() - 1); l.add(x); } }
  // equivalent
  static Map<Integer, Object> two(int k, Object v) { Map<Integer, Object> m = new TreeMap<>(); m.put(7, v); m.put(k, v); return m; }
  // equivalent
  static String label(boolean on) { return on ? "is on" : "is off"; }
  // different
  static void moveFirst(ArrayList<Object> from, ArrayList<Object> to) { if (!from.isEmpty() && to != null) to.add(0, from.remove(0)); }
  // different only in the heap
  static boolean offer(ArrayDeque<String> q, String a, String b) { q.addFirst(a); q.addLast(b); return true; }
  // different
  static Map<String, Integer> score(int n) { Map<String, Integer> m = new HashMap<>(); m.put("n", n); m.put("n", 0); return m; }
  // different
  static Object first(LinkedList<Object> l) { return l.getFirst(); }
}
