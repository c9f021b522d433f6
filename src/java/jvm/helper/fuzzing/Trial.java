import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One run of a driver: the values that it drew, and how it ended. */
final class Trial {
  static final String ENDLESS = "-";
  static final long FUEL = 60_000, LONG_FUEL = 20_000_000;
  private static final String BROKEN_LAW = "heapsumlaws.BrokenLaw";
  private static final String OVERFLOW = StackOverflowError.class.getName();
  private static final int FRAMES = 48, DEEP = 1000;
  private static Trial current;
  /** The runs are compared with those of another version, so they need fingerprints. */
  static boolean isCompared;

  private final Map<Integer, Value> given;
  private final Generator generator;
  private final ClassLoader loader;
  private final List<Value> data = new ArrayList<>();
  /** By parameter, in the order in which they were drawn. */
  final Map<Integer, Value> drawn = new LinkedHashMap<>();
  /** The driver built the input, and came to its last call. No call tried to end the JVM. */
  boolean isBuilt = true;
  /** The class of the exception, ENDLESS, or null. */
  String failure;
  /** The results of the tested calls and of the observers, if the driver has these. */
  final List<Value> seen = new ArrayList<>();
  /** The objects that the driver has built or got. */
  private final List<Object> held = new ArrayList<>();
  /** The fingerprint of these objects before the tested calls, and after them. */
  long stateBefore, stateAfter;
  private Graph graph;
  private Object returned;
  /** The first tested call has a result that is not the default of its type. */
  boolean isTelling;
  private boolean isFatal;
  private Throwable brokenLaw;
  /** The values of the previous object of a law, and the number of values that were drawn before the present one. */
  private List<Value> model = List.of();
  private int begin;
  private int results;
  /** Of a broken law. The subject names the wrong method, if the law is about several. */
  String message = "", subject = "";
  /** The innermost frame comes first. */
  private List<StackTraceElement> stack = List.of();

  /** The driver calls these. */
  public static final class Draw {
    public static int choice(int slot, int least, int most) {
      Value v = current.known(slot, Value.CHOICE);
      if (v == null) v = current.echoed(Value.CHOICE);
      if (v == null) {
        v = Value.of(Value.CHOICE, least + (current.generator == null ? 0 : current.generator.below(most - least + 1)));
      } else if (!current.drawn.containsKey(slot) && (v.bits < least || v.bits > most)) {
        v = Value.of(Value.CHOICE, most);
      }
      current.drawn.put(slot, v);
      return (int) v.bits;
    }

    public static boolean nextZ(int slot) { return current.draw(slot, 'Z').bits != 0; }
    public static byte nextB(int slot) { return (byte) current.draw(slot, 'B').bits; }
    public static char nextC(int slot) { return (char) current.draw(slot, 'C').bits; }
    public static short nextS(int slot) { return (short) current.draw(slot, 'S').bits; }
    public static int nextI(int slot) { return (int) current.draw(slot, 'I').bits; }
    public static long nextJ(int slot) { return current.draw(slot, 'J').bits; }
    public static float nextF(int slot) { return (float) current.draw(slot, 'F').number(); }
    public static double nextD(int slot) { return current.draw(slot, 'D').number(); }
    public static String nextL(int slot) { return current.draw(slot, 'L').text.intern(); }

    /** The next object of a law begins. Equal objects are rare by chance, so it often repeats the values of the previous one. */
    public static void echo() {
      List<Value> all = new ArrayList<>(current.drawn.values());
      current.model = current.generator == null || current.generator.below(3) == 0 ? List.of() : all.subList(current.begin, all.size());
      current.begin = all.size();
    }

    public static void begin() {
      if (isCompared) current.stateBefore = Fingerprint.of(current.held);
      Branches.begin();
    }

    public static void hold(Object built) { current.held.add(built); }
    public static void useAccessors(String table) { current.graph = new Graph(table); }

    /** Reads what the next result reaches. It is that of a call, or else the value of a variable. */
    public static void read(Object result, String descriptor, boolean isCall) {
      if (isCall) current.graph.forgetNames();
      if (result == null) return;
      Class<?> declared = MethodType.fromMethodDescriptorString("()" + descriptor, current.loader).returnType();
      current.graph.read(current.seen.size(), result, declared, isCall, current.seen.isEmpty() || result == current.returned);
    }

    public static void end() { Branches.end(); }
    public static void note(Object result) { current.add(result, Observation.plain(result)); }
    public static void seeNothing() { current.seen.add(Observation.NOTHING); }
    public static void see(Object result) { current.add(result, Observation.of(result)); }
  }

  /** Runs the driver. A value that is not given comes from the generator, and is 0 or empty without one. */
  Trial(Method main, Map<Integer, Value> given, Generator generator, long fuel) throws IllegalAccessException {
    this.given = given;
    this.generator = generator;
    loader = main.getDeclaringClass().getClassLoader();
    current = this;
    WorkFolder.makeRoom();
    Probes.beginRun(fuel);
    try {
      isBuilt = (Boolean) main.invoke(null);
    } catch (InvocationTargetException e) {
      if (!Probes.isExhausted() && !Probes.hasExited) threw(e.getCause());
    }
    isBuilt &= !Probes.hasExited;
    if (isBuilt && Probes.isExhausted()) findLoop();
    if (brokenLaw != null) explain();
    if (isCompared && isRepeatable()) stateAfter = Fingerprint.of(held);
    // A campaign keeps its trials, which must not keep the program's objects.
    held.clear();
    returned = null;
    if (graph != null) graph.forgetNames();
  }

  /** Describes the failure of the latest call of a walk. */
  Trial(Throwable thrown) {
    given = Map.of();
    generator = null;
    loader = null;
    if (Probes.isExhausted()) findLoop();
    else threw(thrown);
    if (brokenLaw != null) explain();
    int end = stack.size();
    while (end > 0 && !isOfProgram(stack.get(end - 1))) end--;
    stack = stack.subList(0, end);
  }

  List<Graph.Reading> readings() {
    return graph == null ? List.of() : graph.readings;
  }

  private void add(Object result, Value shown) {
    isTelling |= results++ == 0 && Observation.isTelling(result);
    if (seen.isEmpty()) returned = result;
    held.add(result);
    seen.add(shown);
  }

  /** This runs toString of the program, which may use up the fuel. */
  private void explain() {
    try {
      subject = (String) ((java.util.function.Supplier<?>) brokenLaw).get();
      message = brokenLaw.getMessage();
    } catch (Error e) {
      message = "the values cannot be shown";
    }
  }

  private Value known(int slot, char kind) {
    Value v = drawn.get(slot);
    if (v == null) v = given.get(slot);
    return v == null || v.kind == kind ? v : new Value(kind, v.bits, v.text);
  }

  /** About one value of an object deviates. Returns null for one that is to be drawn anew. */
  private Value echoed(char kind) {
    int at = drawn.size() - begin;
    if (at >= model.size() || model.get(at).kind != kind) return null;
    if (generator.below(model.size() + 1) > 0) return model.get(at);
    return kind == Value.CHOICE || generator.below(2) == 0 ? null : generator.near(model.get(at));
  }

  private Value draw(int slot, char kind) {
    Value v = known(slot, kind);
    if (v == null) v = echoed(kind);
    if (v == null) v = generator == null ? new Value(kind, 0, "") : generator.fresh(kind, data);
    drawn.put(slot, v);
    data.add(v);
    return v;
  }

  private static boolean isOfProgram(StackTraceElement frame) {
    return Fuzzer.PROGRAM.equals(frame.getClassLoaderName());
  }

  private void threw(Throwable thrown) {
    // heapsum's own exceptions say that an assumption or a precondition is false.
    isBuilt = !thrown.getClass().getName().startsWith("heapsum.");
    if (!isBuilt) return;
    failure = thrown.getClass().getName();
    if (failure.equals(BROKEN_LAW)) brokenLaw = thrown;
    isFatal = thrown instanceof VirtualMachineError || thrown instanceof LinkageError;
    stack = Arrays.asList(thrown.getStackTrace());
    if (thrown instanceof StackOverflowError) findRecursion();
  }

  /** The stack may be full at any call of the cycle, so one fixed call stands for all. */
  private void findRecursion() {
    Set<StackTraceElement> seen = new HashSet<>(), repeated = new HashSet<>();
    StackTraceElement least = null;
    for (StackTraceElement frame : stack)
      if (isOfProgram(frame) && !seen.add(frame) && repeated.add(frame)
          && (least == null || frame.toString().compareTo(least.toString()) < 0)) least = frame;
    failure = OVERFLOW;
    stack = least == null ? List.of() : List.of(least);
  }

  /** The loop is in the innermost frame that all sampled stacks share, and begins at the first line that they have there. */
  private void findLoop() {
    stack = Arrays.asList(Probes.STACKS.get(0));
    if (stack.size() > DEEP) {
      findRecursion();
      return;
    }
    for (StackTraceElement[] sample : Probes.STACKS) {
      int mine = stack.size() - 1, other = sample.length - 1;
      for (; mine > 0 && other > 0 && stack.get(mine).equals(sample[other]); other--) mine--;
      if (!stack.get(mine).getMethodName().equals(sample[other].getMethodName())) mine++;
      else if (sample[other].getLineNumber() < stack.get(mine).getLineNumber()) stack.set(mine, sample[other]);
      stack = stack.subList(mine, stack.size());
    }
    failure = ENDLESS;
  }

  boolean isWithoutEnd() {
    return ENDLESS.equals(failure) || OVERFLOW.equals(failure);
  }

  /** Failures with one key have the same exception, and the same innermost and outermost line of the program. */
  String key() {
    if (brokenLaw != null) return failure + subject;
    StackTraceElement inner = null, outer = null;
    for (StackTraceElement frame : stack)
      if (isOfProgram(frame) && !frame.getClassName().contains(Fuzzer.DRIVER)) {
        if (inner == null) inner = frame;
        outer = frame;
      }
    if (inner == null) return null;
    return failure + inner.getClassName() + inner.getMethodName()
        + (isWithoutEnd() ? "" : inner.getLineNumber() + " " + outer.getLineNumber());
  }

  /** The run returns soon, or the program throws something that a test can expect. */
  boolean isRepeatable() {
    return isBuilt && !isFatal && !isWithoutEnd() && (failure == null || key() != null);
  }

  /** A test of the other run passes on this one. */
  boolean hasResultsOf(Trial other) {
    if (!isBuilt || !java.util.Objects.equals(failure, other.failure) || seen.size() != other.seen.size()) return false;
    for (int i = 0; i < seen.size(); i++) {
      Value a = seen.get(i), b = other.seen.get(i);
      if (b != Observation.NOTHING && !a.isLike(b)) return false;
    }
    for (int i = 0; i < Math.min(other.readings().size(), Graph.ASSERTED); i++) {
      Value wanted = other.readings().get(i).value();
      if (wanted.kind != Graph.CUT && (i >= readings().size() || !readings().get(i).value().isLike(wanted))) return false;
    }
    return true;
  }

  /** Returns the innermost frame of the failure in the measured class, or null. */
  StackTraceElement measuredFrame() {
    for (StackTraceElement frame : stack)
      if (Branches.isMeasured(frame.getClassName())) return frame;
    return null;
  }

  boolean hasLargeValue() {
    for (Value v : data) if (v.isLarge()) return true;
    return false;
  }

  /** Appends their number, and each value after its parameter. */
  void writeValues(StringBuilder to) {
    to.append(' ').append(drawn.size());
    for (Map.Entry<Integer, Value> one : drawn.entrySet()) to.append(' ').append(one.getKey()).append(' ').append(one.getValue());
  }

  /** Appends the exception, the message and subject of a broken law, the values, and the frames inside the driver's call after their number. */
  void writeFailure(StringBuilder to) {
    to.append(' ').append(word(failure)).append(' ').append(Value.of(message)).append(' ').append(Value.of(subject));
    writeValues(to);
    writeFrames(to);
  }

  void writeFrames(StringBuilder to) {
    List<StackTraceElement> frames = new ArrayList<>();
    for (StackTraceElement frame : stack) {
      if (frame.getClassName().contains(Fuzzer.DRIVER)) break;
      if (isOfProgram(frame) || frame.getModuleName() != null) frames.add(frame);
    }
    if (frames.size() > FRAMES) frames.subList(FRAMES / 2, frames.size() - FRAMES / 2).clear();
    to.append(' ').append(frames.size());
    for (StackTraceElement frame : frames)
      to.append(' ').append(word(frame.getClassName().replace('.', '/'))).append(' ').append(word(frame.getMethodName()))
          .append(' ').append(Math.max(frame.getLineNumber(), 0));
  }

  static String word(String text) {
    return text.replace(' ', '_').replace('\n', '_');
  }
}
