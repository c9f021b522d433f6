// Methods whose arguments have to fit each other. Each line with a bug says so.
import java.util.*;

public class Fitting {
  public static int dot(int[] a, int[] b) { int s = 0; for (int i = 0; i < a.length; i++) s += a[i] + b[i]; return s; }
  public static int viaHelper(int[] a, int[] b) { return upTo(b, a.length); }
  private static int upTo(int[] b, int n) { int s = 0; for (int i = 0; i < n; i++) s += b[i]; return s; }
  public static int shifted(int[] a, int[] b) { int s = 0; for (int i = 0; i < a.length; i++) s += b[i + 1]; return s; } // bug
  public static int measured(int[] a, int[] b) { int s = b.length; for (int i = 0; i < a.length; i++) s += b[i]; return s; } // bug
  public static boolean same(long[] a, long[] b) { for (int i = 0; i < a.length; i++) if (a[i] != b[i]) return false; return true; } // bug
  public static boolean same(String[] a, String[] b) { for (int i = 0; i < a.length; i++) if (!a[i].equals(b[i])) return false; return true; } // bug

  public static int cell(int[][] m, int rows, int r) { return r < 0 || r > rows ? 0 : m[r][0]; } // bug
  public static int trace(int[][] m) { int s = 0; for (int i = 0; i < m.length; i++) s += m[i][i]; return s; }
  public static int above(int[][] m) { int s = 0; for (int i = 0; i < m.length; i++) s += m[i][i + 1]; return s; } // bug
  public static void swapped(int[][] m) { for (int i = 0; i < m.length; i++) for (int j = 0; j < m[i].length; j++) m[j][i] = 0; } // bug
  public static int weight(int[][] edges) { int s = 0; for (int[] e : edges) s += e[2]; return s; }
  public static int speed(int[][] trips) { int s = 0; for (int[] t : trips) s += 60 / t[4]; return s; } // bug
  public static int corners(int[][] board) { return board[0][0] + board[7][7]; }

  public static void visit(int[] order) { boolean[] seen = new boolean[order.length]; for (int v : order) seen[v] = true; }
  public static void visit(List<Integer> order) { boolean[] seen = new boolean[2]; for (int v : order) seen[v] = true; }
  public static void tally(int[] marks) { int[] n = new int[6]; for (int m : marks) if (m >= 0 && m <= 6) n[m]++; } // bug
  public static void tally(byte[] data) { int[] n = new int[256]; for (byte b : data) n[b]++; } // bug
  public static void count(int[] all) { int most = 0; for (int v : all) most = Math.max(most, v); int[] n = new int[most & 3]; for (int v : all) n[v]++; } // bug

  public static int middle(int[] a, int low, int high) { return low > high || high - low > 9 ? 0 : a[(low + high) / 2]; }
  public static void join(int[] a, int[] b, int[] out) { int n = 0; for (int v : a) out[n++] = v; for (int v : b) out[n++] = v; }
  public static int guarded(int[] a, int low, int high) { if (low < 0 || low > high || high > a.length) return 0; return a[high]; } // bug
  public static int find(int[] a, int n, int key) { if (n < 1) return -1; for (int i = 0; i <= n; i++) if (a[i] == key) return i; return -1; } // bug
  public static int upToEither(int[] a, int x, int y) { int i = 0; while (a[i] != x && a[i] != y) i++; return i; } // bug
  public static int after(byte[] a, int from, int n) { check(a, from, n); return a[from + n]; } // bug
  private static void check(byte[] a, int from, int n) { if (from < 0 || n < 0 || n > a.length - from) throw new IllegalArgumentException(); }
  public static int last(int[] a, int least, int most) { return Math.min(most, Math.max(least, at(a, a.length))); }
  private static int at(int[] a, int i) { return a[i]; } // bug

  public static int asked() { return 1 + new Scanner(System.in).nextInt(); }
  public static int typed() throws java.io.IOException { return new java.io.BufferedReader(new java.io.InputStreamReader(System.in)).readLine().length(); }

  public static class Grid {
    private final int[] cells;
    private final int used;
    public Grid() { this(new int[2], 1, 2); }
    public Grid(int[] cells, int rows, int columns) { this.cells = cells; used = rows * columns; }
    public int last() { return cells[used - 1]; }
    public int beyond() { return cells[used]; } // bug
  }

  public static class Window {
    private int width = 1, height = 1;
    public Window(int[] data, int from, int to) { width = 0; }
    public Window(long[] data, int from, int to) { height = 0; }
    public int columns() { return 10 / width; } // bug
    public int rows() { return 10 / height; } // bug
  }

  public static class Smoother {
    private final int window;
    public Smoother(int[] data) { this(data, 1); }
    public Smoother(int[] data, int window) { this.window = window; }
    public int step() { return 10 / (window - 2); } // bug
  }

  public static class Link { public Link next; }
  public static Link closed(Link only) { only.next = only; return only; }
  public Link tied(Link only) { only.next = only; return only; }
  public static int length(Link first) { return first.next == null ? 1 : 1 + length(first.next); }
}
