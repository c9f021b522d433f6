// Methods that harm the JVM or later runs. Only the last has a bug.
public class Unruly {
  private static int runs;

  public static void exit(int code) { System.exit(code); }
  public static void sleep() throws InterruptedException { Thread.sleep(Long.MAX_VALUE); }
  public static int allocate() { return new long[1 << 28].length; }
  public static long count(long n) { long sum = 0; for (long i = 0; i < n; i++) sum += i; return sum; }
  public static int wear(int n) { return n / (++runs < 5 ? 1 : 0); }
  public static int last(int[] all) { return all[all.length - 1]; } // bug
}
