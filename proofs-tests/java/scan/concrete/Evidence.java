// Labels that depend on what the code does. Each line with a bug says so.
import java.util.*;

public class Evidence {
  public static class Pool<T extends Number> {
    @SuppressWarnings("unchecked")
    public Pool(boolean big) { T[] all = (T[]) new Object[big ? 2 : 1]; } // bug
  }

  public static class Week {
    private final int[] hours = new int[7];
    /** @throws IndexOutOfBoundsException if the day is negative */
    public int hours(int day) {
      if (day < 0) throw new IndexOutOfBoundsException();
      return day > 7 ? 0 : hours[day]; // bug
    }
  }

  public static class Heap {
    private final int room;
    private final int[] cells;
    public Heap(int n) { room = n; cells = new int[room + 1]; }
    public int sentinel() { return cells[0]; }
  }

  public static class Line {
    private final LinkedList<Integer> waiting = new LinkedList<>();
    public int oldest() { return waiting.getFirst(); }
    public int topics() { return 2 * waiting.getFirst(); } // bug
  }

  public static class Log {
    private StringBuilder text;
    private final String[] names = new String[1];
    public void addAll(int[] all) { if (all.length == 2 && all[0] < 0) text.append(all[1]); } // bug
    public int width() { return names[0].length(); } // bug
    public int size() { return text.length(); } // bug
  }

  public static class Stamp {
    private final String text;
    @Deprecated public Stamp() { text = null; }
    public Stamp(String text) { this.text = text; }
    public int length() { return text.length(); }
  }

  public static class Ranges {
    private final int[] cells = new int[4];
    public int cell(int row, int column) { return cells[2 * row + column]; } // bug
    public int bucket(int key) { return cells[key % 4]; } // bug
    public int guarded(int n) { return n < 1 || n > 5 ? 0 : cells[n - 1]; } // bug
    public static void clear(int[] all, int from, int to) { for (int i = from; i < to; i++) all[i] = 0; }
    public static boolean same(int[] a, int[] b) { for (int i = 0; i < a.length; i++) if (a[i] != b[i]) return false; return true; } // bug
    private static boolean isInside(int n) { return n >= 0 && n < 3; }
    public int tested(int n) { return isInside(n) ? cells[2 * n] : 0; } // bug
    public static String key(String text, int skip) { return text.substring(skip / 2, text.indexOf('=')); } // bug
    public static void clearAll(int[] all) { wipe(all, all.length); }
    private static void wipe(int[] all, int last) { for (int i = 0; i <= last; i++) all[i] = 0; } // bug
    public static int table(int n) { int[] own = new int[n]; return own[n - 1]; } // bug
    public static void main(String[] words) { words[0].isEmpty(); }
  }

  public static class Halves extends AbstractList<Integer> {
    private final int[] low = {1}, high = {2};
    @Override public int size() { return 2; }
    @Override public Integer get(int at) { return at < low.length ? low[at] : high[at - low.length]; }
    @Override public Integer remove(int at) { Objects.checkIndex(at, 2); return low[at]; } // bug
  }

  public interface Span { int from(); int to(); }
  public record Point(int from) implements Span { public int to() { return from; } }
  public static int density(Span span) { return 100 / (span.to() - span.from()); } // bug
  public static int hash(Object any) { return any.hashCode(); }
}

class Ratio {
  private int parts;
  @Override public int hashCode() { return 31 / parts; } // bug
}
