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

  public interface Span { int from(); int to(); }
  public record Point(int from) implements Span { public int to() { return from; } }
  public static int density(Span span) { return 100 / (span.to() - span.from()); } // bug
  public static int hash(Object any) { return any.hashCode(); }
}

class Ratio {
  private int parts;
  @Override public int hashCode() { return 31 / parts; } // bug
}
