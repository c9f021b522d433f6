// idle violation 9; perLevel violation 17; perSize safe; firstTicket violation 29; perStep safe; isPlus violation 34; sign safe; perLimit violation 39; perSquare safe; perPrime safe; hasOdd violation 57; perCell inconclusive; atStart inconclusive
import java.util.*;
import java.util.function.IntSupplier;

/** What static fields reach is unknown, unless nothing writes to it after initialization. */
class StaticState {
  private static Deque<String> jobs = new ArrayDeque<>();
  static void submit() { jobs.push("job"); }
  static void idle() { assert jobs.isEmpty(); }

  enum Tank {
    MAIN(2), SPARE(5);
    private final int size;
    private int level = 1;
    Tank(int size) { this.size = size; }
    void drain() { level = 0; }
    int perLevel() { return 10 / level; }
    int perSize() { return 10 / size; }
  }

  interface Source { int take(); }
  private static final class Counting implements Source {
    private final int step;
    private int taken;
    Counting(int step) { this.step = step; }
    public int take() { return taken += step; }
  }
  private static final Source TICKETS = new Counting(3);
  static void firstTicket() { assert TICKETS.take() == 3; }
  static int perStep() { return 9 / ((Counting) TICKETS).step; }

  private static final char[] SIGN = {'+'};
  static void readSign(String s) { if (s != null && !s.isEmpty()) s.getChars(0, 1, SIGN, 0); }
  static void isPlus() { assert SIGN[0] == '+'; }
  static char sign() { return SIGN[0]; }

  private static final int[] LIMITS = {4}, SAME_LIMITS = LIMITS;
  static void lower() { SAME_LIMITS[0] = 0; }
  static int perLimit() { return 8 / LIMITS[0]; }

  private static final int[] SQUARES = squares();
  static int[] squares() {
    int[] all = new int[4];
    for (int i = 0; i < 4; i++) all[i] = (i + 1) * (i + 1);
    return all;
  }
  static int[] copyOfSquares() { return SQUARES.clone(); }
  static int perSquare(int i) { return 36 / SQUARES[i & 3]; }

  private static final List<Integer> PRIMES = new ArrayList<>();
  static { Collections.addAll(PRIMES, 2, 3); }
  static List<Integer> primes() { return Collections.unmodifiableList(PRIMES); }
  static int perPrime() { return 6 / PRIMES.get(1); }

  private static final List<Integer> ODD = new ArrayList<>(List.of(1));
  static void dropOdd() { ODD.subList(0, ODD.size()).clear(); }
  static void hasOdd() { assert !ODD.isEmpty(); }

  private static final List<int[]> ROWS = List.of(new int[] {1});
  static void clearRow() { ROWS.get(0)[0] = 0; }
  static int perCell() { return 1 / ROWS.get(0)[0]; }

  private static final IntSupplier CLOCK = clock(new int[1]);
  private static IntSupplier clock(int[] ticks) { return () -> ticks[0]++; }
  static void atStart() { assert CLOCK.getAsInt() == 0; }
}
