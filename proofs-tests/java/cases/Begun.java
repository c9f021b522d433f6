// main safe; bump violation 9
import org.sosy_lab.sv_benchmarks.Verifier;

/** main begins the program, so nothing has changed a table; a lock may be null. */
class Begun {
  static final int[] TABLE = new int[2];

  public static void main(String[] words) { if (Verifier.nondetBoolean()) TABLE[0] = 4; assert TABLE[1] == 0; }
  static int bump(Object guard, int n) { synchronized (guard) { return n + 1; } }
}
