// table violation 8; text violation 9; listed violation 10; filled violation 11; testedLast violation 12; broken violation 13; keys violation 14; emptied violation 15; recursive violation 16; inner violation 17; asked inconclusive; endless inconclusive; round inconclusive
import java.util.*;

/** Rounds and calls that consult no input count for nothing; those that do are cut. */
class Closed {
  private static final int[][] ROWS = new int[300][300];

  static int table(int x) { for (int j = 0; j < ROWS[1].length; j++) { } return 1 / x; }
  static int text(int x) { String s = "ab".repeat(150); for (int j = 0; j < s.length(); j++) { } return 1 / x; }
  static int listed(int x) { for (int v : numbers()) { } return 1 / x; }
  static int filled(int x) { List<Integer> l = new ArrayList<>(); while (l.size() < 300) l.add(1); return 1 / x; }
  static int testedLast(int x) { int n = 0; do { n++; } while (n < 5000); return 1 / x; }
  static int broken(int x) { int n = 0; while (true) if (++n > 5000) break; return 1 / x; }
  static int keys(int x) { for (int v : new HashSet<>(numbers())) { } return 1 / x; }
  static int emptied(int x) { Deque<Integer> all = new ArrayDeque<>(numbers()); while (!all.isEmpty()) all.pop(); return 1 / x; }
  static int recursive(int x) { return depth(300) / x; }
  static int inner(int x) { int n = 0; for (int i = 0; i < x; i++) { int j = 0; do { n++; } while (++j < 3000); } return 1 / (n - 6000); }

  static int asked(int x) { int n = 0; while (n++ != x) { } return 1 / (n - 9000); }
  static int endless(int x) { long n = 0; do { n++; } while (n > 0); return 1 / x; }
  Closed next;
  int round() { next = this; int n = 0; for (Closed at = this; at != null; at = at.next) if (++n == 9000) break; return 1 / (n - 9000); }

  private static int depth(int n) { return n == 0 ? 0 : 1 + depth(n - 1); }
  private static List<Integer> numbers() {
    List<Integer> all = new ArrayList<>();
    for (int i = 0; i < 300; i++) all.add(i);
    return all;
  }
}
