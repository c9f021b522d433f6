// length violation 10; keptCell safe; size violation 22; width violation 30; of violation 38; agrees violation 46; hasName violation 52; cached violation 57; forget inconclusive
import java.util.*;
import java.util.function.IntSupplier;

/** A fact about a field needs a proof that covers every way to make and change the object. */
class FieldFacts {
  static class Table {
    private final int[][] rows = new int[1][1], kept = new int[1][1];
    Object rows() { return rows; }
    int length() { return rows[0].length; }
    int keptCell() { return kept[0][0]; }
  }

  static class Listed {
    private static Listed newest;
    private final int[] data;
    Listed(int n) {
      newest = this;
      data = new int[n];
    }
    static Listed newest() { return newest; }
    int size() { return data.length; }
  }

  static class Holder { Holder(Object other) {} }
  static class Nested extends Holder {
    private int[] data;
    Nested() { super(null); data = new int[1]; }
    Nested(boolean deep) { super(new Nested()); }
    int width() { return data.length; }
  }

  static class Ratio {
    private int below;
    static final Ratio INFINITE = new Ratio(1);
    static { INFINITE.below = 0; }
    Ratio(int below) { this.below = below == 0 ? 1 : below; }
    int of(int n) { return n / below; }
  }

  static class Gauge implements Cloneable {
    private int value;
    private final IntSupplier reading = () -> value;
    Object copy() throws CloneNotSupportedException { return clone(); }
    void set(int v) { value = v; }
    void agrees() { assert reading.getAsInt() == value; }
  }

  static class Named {
    private final String name;
    Named(Object o) { name = String.valueOf(o); }
    void hasName() { assert name != null; }
  }

  static class Saved implements java.io.Serializable {
    private final transient int[] cache = new int[1];
    int cached() { return cache.length; }
  }

  static class Fixed {
    private final List<String> names = List.of("a");
    void forget() { if (names.size() == 1) names.remove(0); }
  }
}
