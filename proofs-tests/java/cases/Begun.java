// main safe
import org.sosy_lab.sv_benchmarks.Verifier;

/** main begins the program, so nothing has changed a table. */
class Begun {
  static final int[] TABLE = new int[2];

  public static void main(String[] words) { if (Verifier.nondetBoolean()) TABLE[0] = 4; assert TABLE[1] == 0; }
}
