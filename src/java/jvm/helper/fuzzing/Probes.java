import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The coverage and the fuel of a run. The program's classes have a probe at the start of each method and before each jump,
 * return and throw. An edge is a pair of probes that follow each other.
 */
final class Probes {
  private static final int EDGES = 1 << 15;
  private static final int SAMPLES = 24;
  private static final Error OUT_OF_FUEL = new Error("out of fuel"), EXIT = new Error("exit");

  /** A method of the program. Its probes have consecutive numbers. */
  static final class Body {
    final String name;
    final List<Object> constants = new ArrayList<>();
    final int first = count;
    int size;
    long run;  // the last one that entered it
    Walks walks;  // the last ones that entered it

    Body(String name) {
      this.name = name;
    }

    /** The hash does not depend on which classes were loaded before. */
    int newProbe() {
      if (count == hashes.length) {
        hashes = Arrays.copyOf(hashes, 2 * count);
        starts = Arrays.copyOf(starts, 2 * count);
        reached = Arrays.copyOf(reached, 2 * count);
      }
      if (size == 0) starts[count] = this;
      hashes[count] = (name.hashCode() + 7919 * size++) * 0x9e3779b1 >>> 17;
      return count++;
    }

    int unreached() {
      int all = 0;
      for (int i = first; i < first + size; i++) if (!reached[i]) all++;
      return all;
    }
  }

  private static int count;
  private static int[] hashes = new int[1024];
  private static Body[] starts = new Body[1024];
  private static boolean[] reached = new boolean[1024];
  private static final int[] HITS = new int[EDGES];
  private static final int[] TAKEN = new int[EDGES];
  private static final byte[] KNOWN = new byte[EDGES];  // a bit for each magnitude of hits
  private static Thread runner;
  private static int previous;
  private static long fuel;

  static volatile long runs;
  static long spent;
  static int edges;
  static boolean hasExited;
  static final List<Body> ENTERED = new ArrayList<>();
  /** Stacks at several moments after the fuel ran out. */
  static final List<StackTraceElement[]> STACKS = new ArrayList<>();

  public static final class Hit {
    public static void at(int probe) {
      if (Thread.currentThread() != runner) return;
      Body body = starts[probe];
      if (body != null && body.run != runs) {
        body.run = runs;
        ENTERED.add(body);
      }
      reached[probe] = true;
      int edge = hashes[probe] ^ previous;
      previous = hashes[probe] >>> 1;
      if (HITS[edge]++ == 0) TAKEN[edges++] = edge;
      if (++spent > fuel) sample();
    }

    /** Comes before a call that would end the JVM, and ends only the run. */
    public static void exit() {
      if (Thread.currentThread() != runner) return;
      hasExited = true;
      throw EXIT;
    }
  }

  /** A class whose initializer is stopped could not be used again, so that gets more fuel. */
  private static void sample() {
    if (isExhausted()) throw OUT_OF_FUEL;
    StackTraceElement[] stack = new Throwable().getStackTrace();
    for (StackTraceElement frame : stack)
      if (frame.getMethodName().equals("<clinit>")) {
        fuel *= 2;
        return;
      }
    STACKS.add(stack);
    fuel += STACKS.size() * STACKS.size();
  }

  /** Runs code that only looks at objects. It has fuel of its own and takes no branch, and the run goes on however it ends. */
  static void runAside(Runnable looking) {
    runAside(Trial.FUEL, looking);
  }

  static void runAside(long most, Runnable looking) {
    if (!STACKS.isEmpty()) return;
    long spentBefore = spent, fuelBefore = fuel;
    boolean hadExited = hasExited;
    Thread measured = Branches.replaceRunner(null);
    fuel = spent + most;
    try {
      looking.run();
    } catch (Throwable failed) {
      hasExited = hadExited;
    }
    Branches.replaceRunner(measured);
    STACKS.clear();
    spent = spentBefore;
    fuel = fuelBefore;
  }

  static boolean isExit(String owner, String name) {
    return (owner.equals("java/lang/System") || owner.equals("java/lang/Runtime")) && (name.equals("exit") || name.equals("halt"));
  }

  static boolean isExhausted() {
    return STACKS.size() == SAMPLES;
  }

  static void beginRun(long most) {
    while (edges > 0) HITS[TAKEN[--edges]] = 0;
    ENTERED.clear();
    STACKS.clear();
    runner = Thread.currentThread();
    previous = 0;
    spent = 0;
    hasExited = false;
    fuel = most;
    runs++;
  }

  /** Records the edges of the run. Returns whether one is new, or was taken a new number of times. */
  static boolean recordEdges() {
    boolean isNew = false;
    for (int i = 0; i < edges; i++) {
      int bit = Integer.highestOneBit(Math.min(HITS[TAKEN[i]], 16));
      isNew |= (KNOWN[TAKEN[i]] & bit) == 0;
      KNOWN[TAKEN[i]] |= bit;
    }
    return isNew;
  }

  static void forgetEdges() {
    Arrays.fill(KNOWN, (byte) 0);
  }

  static void forgetProbes() {
    Arrays.fill(reached, false);
  }
}
