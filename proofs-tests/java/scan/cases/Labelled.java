// Each line that fails says its label: first with this source, and after "jar:" without it, where that differs.
import java.util.*;

public class Labelled {
  @interface Nullable {}

  public static int passedOn(int[] values, int at) { return values[at]; } // rejected argument
  public static int offByOne(int[] values, int at) { return at < 0 || at > values.length ? 0 : values[at]; } // bug, jar: rejected argument
  public static int first(int[] values) { return values[0]; } // bug
  public static int share(int total, int n) { return total / n; } // bug
  public static int declared(int[] values) throws ArithmeticException { return 9 / values.length; } // rejected argument
  public static int vague(int[] values) throws Exception { return 9 / values.length; } // bug
  /** @throws IndexOutOfBoundsException if the text is empty */
  public static char documented(String text) { return text.charAt(0); } // rejected argument, jar: bug
  public static int exact(int n) { return Math.negateExact(n); } // rejected argument
  public static int length(String text) { return text.length(); } // null argument
  public static int optional(@Nullable String text) { return text.length(); } // bug
  public static void asserted(char c, long n, float f) { assert c != '\u00e9' || n != 1L << 40 || f == f; } // bug, jar: rejected argument
  public static int cleanedUp(int[] values) {
    try {
      return values[1]; // bug
    } finally {
      counter++;
    }
  }
  public static int silenced(int[] values) { return values[0]; } // heapsum: ignore, jar: bug
  @SuppressWarnings({"unused", "heapsum"})
  public static int annotated(int[] values) {
    return values[0]; // jar: bug
  }
  public static int throughHelper(int n) { return n > 0 ? helper(n) : 0; }
  static int helper(int n) { return 12 / n; }

  private static int counter;

  public static class Countdown implements Iterator<Integer> {
    private final int[] left = {1};
    private int at;
    public boolean hasNext() { return at < 1; }
    public Integer next() { return left[at++]; } // unreached state
  }

  public static final class Gauge {
    private final int step;
    private Gauge(int step) { this.step = step; }
    public static class Builder {
      private int step = 1;
      public Builder coarser() { step--; return this; }
      public Gauge build() { return new Gauge(step); }
    }
    public int marks() { return 100 / step; } // bug
  }

  public static class Bean {
    private int[] cells;
    public void setCells(int[] given) { cells = given; }
    public int size() { return cells.length; } // bug, jar: null argument
    @Override public int hashCode() { return cells.length; } // bug
  }

  public static Object firstOf(ArrayList<Object> all) { return all.get(0); } // bug, jar: rejected argument
  public static <E extends Enum<E>> int constants(Class<E> of) { return of == null ? 0 : of.getEnumConstants().length; }

  public static int paired(int[] keys, int[] values) { return keys.length == 1 ? values[0] : 0; } // bug, jar: rejected argument

  public static class Scale {
    private final int unit;
    public Scale(int unit) { this.unit = unit; }
    public int ticks() { return 60 / unit; } // bug, jar: rejected argument
    public char sign() { return "+".charAt(unit >> 31); } // bug
  }

  public static void tested(int n) { assert throughHelper(n) != 3; } // bug
  public static void built(int n) { assert new Ring(n).initial("a") != 100; } // bug
  public static void computed(int n) { int twice = n + n; assert twice != 6; } // bug
  public static int header(java.nio.ByteBuffer from) { return from == null ? 0 : from.get() + 1; } // bug, jar: rejected argument
  public static int flag(java.nio.ByteBuffer from) { return from == null ? 0 : from.get(0) + 1; } // bug, jar: rejected argument
  public static void fill(int[] into) { into[2] = 1; } // unreached state, jar: rejected argument
  public static String word(String text) { Object token = text.isEmpty() ? (Object) 0 : text; return (String) token; } // bug
  public static int slope(int[] values, int at) { return values.length == 2 ? 9 / values[at & 1] : 0; } // bug

  public static class Window {
    private final int[] cells;
    private final int end;
    public Window(int[] cells, int end) { this.cells = cells; this.end = end; }
    public int last() { return end > 0 && end < 9 ? cells[end - 1] : 0; } // bug, jar: rejected argument
  }

  public static class Ring {
    private final int room;
    public Ring(int room) { this.room = room; }
    public int initial(String name) { return name.charAt(0) + room; } // bug
  }

  public static class Cipher {
    private int[] keys;
    public void init(int seed) { keys = new int[] {seed}; }
    public int rounds() { return keys.length; } // bug, jar: null argument
  }

  public interface Source { String text(); }
  public static Source none() { return () -> null; }
  public static int measured(Source source) { return source == null ? 0 : source.text().length(); } // unreached state
}
