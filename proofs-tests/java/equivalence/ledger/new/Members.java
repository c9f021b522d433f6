import java.io.*;

// The comments have the expected verdicts, model-labelled.
public class Members implements Serializable {
  // Members.WIDTH: inconclusive
  public static final long WIDTH = 2;
  // Members.gone: inconclusive
  // Members.cache: inconclusive
  private transient int cache;
  // Members.open: inconclusive
  public final void open() {}
  // Members.readResolve: inconclusive
  private Object readResolve() { return null; }
  private int unused() { return 2; }
  // Members.hidden: inconclusive
  private static int hidden() { return 1; }
  // Members.wake: inconclusive
  void wake() { notify(); }
  // Members.locked: equivalent
  int locked() { synchronized (this) { return 1; } }
}

abstract class Task {
  int rank;
  Task() {}
  // Task.Task(int): different
  Task(int r) { rank = r + 1; }
  // Task.Task(short): equivalent
  Task(short r) { rank = r + r; }
  abstract void run();
  static class Empty extends Task { void run() {} }
}

class Point implements Cloneable {
  int x, y;
  // Point.twin: different
  Object twin() throws Exception { Point p = new Point(); p.x = x; return p; }
  // Point.whole: equivalent
  Object whole() throws Exception { Point p = new Point(); p.x = x; p.y = y; return p; }
}

class Startup {
  static int loaded;
  static class Loud { static final int[] ONE = {1}; static { System.out.print("up"); } }
  static class Counted { static final int[] ONE = {1}; static { loaded++; } }
  static class Quiet { static final int[] ONE = {1}; }
  // Startup.loud: inconclusive
  static int loud() { return 1; }
  // Startup.counted: inconclusive
  static int counted() { return 1; }
  // Startup.quiet: equivalent
  static int quiet() { return 1; }
}
