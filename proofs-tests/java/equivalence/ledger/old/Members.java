import java.io.*;

public class Members implements Serializable {
  public static final int WIDTH = 1;
  public static int gone;
  private int cache;
  public void open() {}
  private Object readResolve() { return this; }
  public static int hidden() { return 1; }
  private int unused() { return 1; }
  synchronized void wake() { notify(); }
  synchronized int locked() { return 1; }
}

abstract class Task {
  int rank;
  Task() {}
  Task(int r) { rank = r; }
  Task(short r) { rank = r * 2; }
  abstract void run();
  static class Empty extends Task { void run() {} }
}

class Point implements Cloneable {
  int x, y;
  Object twin() throws Exception { return clone(); }
  Object whole() throws Exception { return clone(); }
}

class Startup {
  static int loaded;
  static class Loud { static final int[] ONE = {1}; static { System.out.print("up"); } }
  static class Counted { static final int[] ONE = {1}; static { loaded++; } }
  static class Quiet { static final int[] ONE = {1}; }
  static int loud() { return Loud.ONE.length; }
  static int counted() { return Counted.ONE.length; }
  static int quiet() { return Quiet.ONE.length; }
}
