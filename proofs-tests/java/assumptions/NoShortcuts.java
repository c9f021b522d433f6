// adopt violation 10; rate violation 12; price inconclusive; corner violation 26; ratio violation 34; drop inconclusive; empty inconclusive; keys safe; again violation 50; left violation 52; negation inconclusive; fillInStackTrace violation; split violation 61
import java.io.*;
import java.util.*;
import java.util.function.*;

/** Receivers, objects and calls that are easy to overlook. */
class NoShortcuts {
  static class Tree {
    int arity() { return 2; }
    void adopt(Leaf child) { assert child != this; }
    private int through(IntSupplier s) { return s.getAsInt(); }
    int rate() { return 8 / through(this::arity); }
  }
  static class Leaf extends Tree { @Override int arity() { return 0; } }

  static class Offers {
    private static class Offer { private int parts = 2; }
    private static final Map<Integer, Offer> ALL = Map.ofEntries(Map.entry(1, new Offer()));
    static void cancel() { ALL.get(1).parts = 0; }
    static int price() { return 8 / ALL.get(1).parts; }
  }

  static class Rows {
    private static final int[] ROW = {1};
    static void wipe() { int[][] all = new int[1][]; Arrays.fill(all, ROW); all[0][0] = 0; }
    static int corner() { return 1 / ROW[0]; }
  }

  static class Gearbox {
    static class Gear { int teeth() { return 9; } }
    final Gear[] spare = new Gear[1];
    private Gear used = new Gear() {};
    void shift() { used = spare[0]; }
    int ratio() { return used == null ? 0 : 9 / used.teeth(); }
    static class Worn extends Gear { @Override int teeth() { return 0; } }
  }

  static class Nested {
    private final List<?>[] rows = {List.of()};
    private Object any;
    void freeze() { any = Collections.emptyList(); }
    boolean drop() { return rows[0] == null; }
    boolean empty() { return any == null; }
    private Object key;
    void note() { for (Map.Entry<?, ?> e : new TreeMap<>().entrySet()) key = e.getKey(); }
    boolean keys() { return key == null; }
  }

  private static int peek(ByteArrayInputStream in) { in.mark(1); int b = in.read(); in.reset(); return b; }
  static void again(ByteArrayInputStream in, byte[] b) { if (in != null && b != null && b.length == 1) { int was = peek(in); b[0]++; assert peek(in) == was; } }

  static void left(ByteArrayInputStream in) { assert in == null || in.available() >= 0; }

  static IntUnaryOperator negation() { return Math::negateExact; }

  static class Traced extends Exception {
    private final int[] depth = {0};
    @Override public Throwable fillInStackTrace() { depth[0] = 1; return this; }
  }

  interface Parted { default int parts() { return 1; } default int split() { return 1 / parts(); } }
  static class Whole implements Parted { public int parts() { return 0; } }
}
