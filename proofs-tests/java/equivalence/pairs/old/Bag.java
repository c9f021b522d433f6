import java.util.*;

class Bag {
  static List<Integer> pair(int a, int b) { List<Integer> l = new ArrayList<>(); l.add(a); l.add(b); return l; }
  static Set<String> flags(boolean a, boolean b) { Set<String> s = new HashSet<>(); if (a) s.add("a"); if (b) s.add("q"); return s; }
  static void replaceLast(ArrayList<Object> l, Object x) { if (!l.isEmpty()) l.set(l.size() - 1, x); }
  static Map<Integer, Object> two(int k, Object v) { Map<Integer, Object> m = new TreeMap<>(); m.put(k, v); m.put(7, v); return m; }
  static String label(boolean on) { return "is " + (on ? "on" : "off"); }
  static void moveFirst(ArrayList<Object> from, ArrayList<Object> to) { if (!from.isEmpty() && to != null) to.add(from.remove(0)); }
  static boolean offer(ArrayDeque<String> q, String a, String b) { q.addFirst(a); q.addFirst(b); return true; }
  static Map<String, Integer> score(int n) { Map<String, Integer> m = new HashMap<>(); m.put("n", n); m.putIfAbsent("n", 0); return m; }
  static Object first(LinkedList<Object> l) { return l.peekFirst(); }
}
