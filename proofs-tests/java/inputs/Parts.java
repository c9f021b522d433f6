// hasDay violation 10; hasToken violation 11; linked safe; twoSets safe; twoMaps safe; twoLinked safe; builder safe; array safe; sized violation 18; copied violation 19; told violation 20
import java.util.*;

/** Collections share no parts, and a replay finds keys whose hash codes the virtual machine chooses. */
class Parts {
  enum Day { MON, TUE }

  static final class Token {}

  static void hasDay(HashSet<Day> s) { if (s != null && s.size() == 1) assert !s.contains(Day.TUE); }
  static void hasToken(HashSet<Token> s, Token t) { if (s != null && t != null && s.size() == 1) assert !s.contains(t); }
  static void linked(LinkedHashSet<Integer> s) { if (s == null || !s.isEmpty()) return; s.add(1); s.add(0); assert s.iterator().next() == 1; }
  static void twoSets(HashSet<Integer> a, HashSet<Integer> b) { if (a == null || b == null || a == b || b.isEmpty()) return; a.clear(); assert !b.isEmpty(); }
  static void twoMaps(HashMap<Integer, Integer> a, HashMap<Integer, Integer> b) { if (a == null || b == null || a == b || !a.isEmpty() || !b.isEmpty() || b.containsKey(0)) return; a.put(0, 0); assert !b.containsKey(0); }
  static void twoLinked(LinkedList<Integer> a, LinkedList<Integer> b) { if (a == null || b == null || a == b || a.size() != 1 || b.size() != 1) return; a.set(0, 1); b.set(0, 2); assert a.get(0) == 1; }
  static void builder(StringBuilder a, String s) { if (a == null || s == null || a.length() != 1 || s.length() != 1) return; char c = s.charAt(0); a.setCharAt(0, 'x'); assert s.charAt(0) == c; }
  static void array(ArrayList<Object> a, Object[] b) { if (a == null || b == null || a.isEmpty() || b.length == 0 || b[0] != null) return; a.set(0, a); assert b[0] == null; }
  static void sized(HashMap<Token, Token> m) { assert m == null || m.size() != 2; }
  static void copied(String s) { assert s == null || new StringBuilder(s).capacity() != 19; }
  static void told(String s) { if (s != null) throw new IllegalArgumentException("no such name: " + s); }
}
