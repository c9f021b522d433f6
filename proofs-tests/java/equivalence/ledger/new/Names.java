// The comments have the expected verdicts, model-labelled.
import java.util.function.LongSupplier;

public class Names {
  private int count;
  private int following() { return ++count; }
  int take() { return following(); }
  class Reader { int read() { return count; } }
  // Names.peek: different
  int peek() { return count + 1; }
  // Names.square: equivalent
  static long square(long x) { LongSupplier s = () -> x * x; return s.getAsLong(); }
  static LongSupplier untouched(long x) { return () -> x - 1; }
  // Names.kept: equivalent
  static LongSupplier kept(long x) { long y = x + x; return () -> y + 3; }
  // Names.captured: inconclusive
  static LongSupplier captured(long x) { long y = 3 * x; return () -> y + 4; }
  // Names.edited: inconclusive
  static LongSupplier edited(long x) { return () -> x + 6; }

  static class Inner { int size; Inner() {} void run() {} }
  // Names$Base.size: inconclusive
  static class Base { int size; }
  public static class Open extends Base {}
}
