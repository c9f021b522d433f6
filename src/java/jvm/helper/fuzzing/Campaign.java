import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The runs of one driver. An input that takes a new edge joins the corpus, from which later inputs are mutated. */
final class Campaign implements Fuzzer.Job {
  // Work is about as many microseconds.
  private static final int WORK_OF_RUN = 10, WORK_OF_THROW = 30, WORK_OF_EXHAUSTION = 2000, PROBES_OF_WORK = 30;
  private static final int TAME_RUNS = 20, PATIENCE = 60, REPAIRS = 6, MOST_FAILURES = 24, MOST_ACCEPTED = 200, ODDITY_OF_ZERO = 10;
  private static final double ODDITY_OF_REPEAT = 0.25, ODDITY_OF_SIGNED_ZERO = 10_000;
  private static final int ORDINARY_RUNS = 200, MOST_NEGATED = 80, RUNS_OF_LAW = 20, PATIENCE_OF_LAW = 3000;
  private static final long WORK_OF_SHRINKING = 200_000, WORK_OF_POOLING = 10_000, THOROUGH = 200_000;

  private final Method main;
  /** Further runs through the branches are returned, which may show them better. */
  private final boolean hasAlternatives;
  private final List<Trial> corpus = new ArrayList<>();
  private final Set<String> strings = new LinkedHashSet<>();  // of the corpus
  private final Set<Probes.Body> entered = new HashSet<>();
  private final Map<String, Trial> failures = new LinkedHashMap<>();
  /** The parameters whose ordinary values are positive. */
  private final Set<Integer> positive = new HashSet<>();
  private final List<String> pooled = new ArrayList<>();
  /** So many runs may still join the pool without a new goal. */
  private int spare;
  /** So many runs are still to be returned with their results. */
  private int samples;
  private final List<String> sampled = new ArrayList<>();
  private Probes.Body entry;
  private Trial witness;
  private int edgesOfWitness;
  private boolean isBuilt, isCalled, isSaturated, isOfLaw, hasExited;
  /** The values that are being shrunk broke a law. */
  private boolean isOfBrokenLaw;
  private long work;
  /** As in Generator. */
  List<Long> hints = List.of();
  private volatile boolean isStopped;

  Campaign(Method main, int spare, boolean hasAlternatives, int samples) {
    this.samples = samples;
    this.hasAlternatives = hasAlternatives;
    this.spare = spare;
    this.main = main;
  }

  private Trial run(Map<Integer, Value> given, Generator generator, long fuel) throws IllegalAccessException {
    Trial trial = new Trial(main, given, generator, fuel);
    work += WORK_OF_RUN + trial.drawn.size() / 2 + Math.min(Probes.spent, Trial.FUEL) / PROBES_OF_WORK;
    if (!trial.isBuilt || trial.failure != null) work += trial.isWithoutEnd() ? WORK_OF_EXHAUSTION : WORK_OF_THROW;
    hasExited |= Probes.hasExited;
    Thread.interrupted();
    return trial;
  }

  @Override
  public void stop() {
    isStopped = true;
  }

  @Override
  public boolean onlyExits() {
    return hasExited && !isBuilt;
  }

  /** Runs until the work is done, or nothing new has come for long. Adds a string that the method takes to `accepted`. A law has no method. */
  void search(String method, long seed, long most, boolean isTame, List<String> accepted, List<String> earlier)
      throws IllegalAccessException {
    Generator generator = new Generator(seed + 31L * method.hashCode(), accepted, earlier);
    generator.hints = hints;
    Probes.forgetEdges();
    isOfLaw = method.isEmpty();
    Trial last = null;
    for (long n = 0, latest = 0, repairs = 0; work < most && !isStopped && !isSaturated; n++) {
      generator.isTame = isTame || n < TAME_RUNS;
      repairs = last != null && !last.isBuilt && repairs < REPAIRS ? repairs + 1 : 0;
      Trial.isCompared = samples > 0;
      last = run(repairs > 0 ? repaired(last, generator) : mutated(generator), generator, Trial.FUEL);
      Trial.isCompared = false;
      boolean isCostly = Probes.isExhausted() || last.isWithoutEnd() || OutOfMemoryError.class.getName().equals(last.failure);
      isTame |= isCostly && last.hasLargeValue();
      for (Probes.Body body : Probes.ENTERED)
        if (entered.add(body)) {
          if (body.name.equals(method)) entry = body;
          for (Object constant : body.constants) generator.learn(constant);
        }
      if (!isCostly && Probes.recordEdges()) {
        keep(last);
        latest = n;
      }
      // A loop over a large number is mostly just long, so only a thorough search has it examined.
      boolean isExplained = isCostly && last.hasLargeValue() && (most < THOROUGH || !Trial.ENDLESS.equals(last.failure));
      if (last.isBuilt && !isStopped && !isExplained) record(last);
      if (samples > 0 && last.isRepeatable() && !isCostly) sample(last);
      if (Branches.measured != null && last.isBuilt && !isStopped) pool(last, method, n % 8 == 0);
      // A wrong result needs no new branch.
      if (isOfLaw) isSaturated = last.drawn.isEmpty() || n > 4 * latest + PATIENCE_OF_LAW;
      else isSaturated = last.drawn.isEmpty() || (isCalled && samples <= 0 && n > 4 * latest + PATIENCE + most / 4000 * Math.min(corpus.size(), 40));
    }
    if (witness != null)
      for (Value v : witness.drawn.values())
        if (v.text.length() > 1 && accepted.size() < MOST_ACCEPTED && !accepted.contains(v.text)) accepted.add(v.text);
  }

  /** Adds the latest run to the pool if it meets a new goal, with the most ordinary values that still do. */
  private void pool(Trial trial, String method, boolean mayBeSpare) throws IllegalAccessException {
    if (mayBeSpare && trial.isRepeatable() && spare-- > 0) addToPool(trial, Set.of());
    if (Pool.isRepeated(trial, method)) {
      Set<String> jumps = hasAlternatives ? Pool.jumpsOfAlternative(trial) : Set.of();
      if (!jumps.isEmpty()) addToPool(trial, jumps);
      return;
    }
    Set<String> fresh = Pool.goalsOf(trial, method);
    fresh.removeAll(Pool.MET);
    if (fresh.isEmpty()) return;
    long before = work;
    work = WORK_OF_SHRINKING - WORK_OF_POOLING;
    Trial least = run(least(trial, other -> Pool.goalsOf(other, method).containsAll(fresh)).drawn, null, Trial.FUEL);
    work = before;
    Set<String> goals = Pool.goalsOf(least, method);
    if (Pool.MET.addAll(goals)) addToPool(least, goals);
  }

  private synchronized void addToPool(Trial trial, Set<String> goals) {
    pooled.add(Pool.written(trial, goals));
  }

  private synchronized void sample(Trial trial) {
    samples--;
    sampled.add(Pool.written(trial, Set.of()));
  }

  /** Runs the samples of another version. */
  void resample(List<Map<Integer, Value>> all) throws IllegalAccessException {
    Trial.isCompared = true;
    for (Map<Integer, Value> given : all)
      if (!isStopped) sample(run(given, null, Trial.FUEL));
    Trial.isCompared = false;
  }

  void offer(String method, Map<Integer, Value> given) throws IllegalAccessException {
    pool(run(given, null, Trial.FUEL), method, false);
  }

  /** The observers need fuel too. */
  void repeat(String method, Map<Integer, Value> given) throws IllegalAccessException {
    Trial trial = run(given, null, 10 * Trial.FUEL);
    if (trial.isRepeatable()) addToPool(trial, Pool.goalsOf(trial, method));
  }

  /** Runs a test again for each of its jumps and writes, negated or dropped. Its goals are those that change a result. */
  void negate() throws IllegalAccessException {
    Trial trial = run(Map.of(), null, 10 * Trial.FUEL);
    if (!trial.isRepeatable()) return;
    long fuel = 4 * Probes.spent + Trial.FUEL / 30;
    Set<String> shown = new HashSet<>();
    int left = MOST_NEGATED;
    for (String branch : Branches.jumpsAndWrites()) {
      if (isStopped || left-- <= 0) continue;
      Branches.negated = branch;
      if (!run(Map.of(), null, fuel).hasResultsOf(trial)) shown.add(branch);
    }
    Branches.negated = null;
    addToPool(trial, shown);
  }

  private synchronized void keep(Trial trial) {
    corpus.add(trial);
    for (Value v : trial.drawn.values()) if (v.text.length() > 1) strings.add(v.text);
  }

  private synchronized void record(Trial trial) {
    boolean hasEntered = isOfLaw ? trial.failure == null : entry != null && entry.run == Probes.runs;
    isBuilt = true;
    isCalled |= hasEntered;
    int edges = trial.failure == null && !trial.hasLargeValue() ? 1 + Probes.edges : 1;
    if (hasEntered && edges > edgesOfWitness) {
      witness = trial;
      edgesOfWitness = edges;
    }
    String key = isOfLaw && trial.message.isEmpty() ? null : trial.key();
    Trial known = failures.get(key);
    if (key != null && (known == null ? failures.size() < MOST_FAILURES : oddity(trial) < oddity(known))) failures.put(key, trial);
  }

  /** The last values are those of the call that refused them. */
  private static Map<Integer, Value> repaired(Trial refused, Generator generator) {
    Map<Integer, Value> all = new HashMap<>();
    int kept = refused.drawn.size() - 1 - generator.below(4);
    for (Map.Entry<Integer, Value> one : refused.drawn.entrySet())
      if (all.size() < kept) all.put(one.getKey(), one.getValue());
    return all;
  }

  /** A value that is left out is drawn anew. */
  private Map<Integer, Value> mutated(Generator generator) {
    if (corpus.isEmpty() || generator.below(4) == 0) return Map.of();
    Trial parent = corpus.get(Math.max(generator.below(corpus.size()), generator.below(corpus.size())));
    Map<Integer, Value> all = new HashMap<>(parent.drawn);
    List<Integer> slots = new ArrayList<>(parent.drawn.keySet());
    do {
      Integer slot = generator.pick(slots);
      Value old = all.remove(slot);
      if (old != null && old.kind != Value.CHOICE && generator.below(old.kind == 'L' ? 8 : 2) > 0) all.put(slot, generator.mutated(old));
    } while (generator.below(2) == 0);
    return all;
  }

  /** Records the most ordinary input that it finds with the same failure. A run that is only long is no failure. */
  void shrink(Map<Integer, Value> given, List<String> positiveSlots) throws IllegalAccessException {
    for (String slot : positiveSlots) positive.add(Integer.valueOf(slot));
    Trial best = run(given, null, Trial.FUEL);
    if (best.key() == null) return;
    String key = best.key();
    isOfBrokenLaw = !best.message.isEmpty();
    best = least(best, other -> key.equals(other.key()));
    if (best.isWithoutEnd()) best = run(best.drawn, null, Trial.LONG_FUEL);
    // Equal calls of a program that draws random numbers build no equal copies.
    for (int n = 0; n < RUNS_OF_LAW && !best.message.isEmpty(); n++)
      if (!key.equals(run(best.drawn, null, Trial.FUEL).key())) return;
    if (best.isBuilt) record(best);
  }

  /** Records the failures of runs with ordinary values near the given ones. Equal values stay equal. */
  void tryOrdinary(Map<Integer, Value> given) throws IllegalAccessException {
    Generator generator = new Generator(0, List.of(), List.of());
    generator.isOrdinary = true;
    Map<Integer, Value> typed = run(given, null, Trial.FUEL).drawn;
    for (int n = 0; n < ORDINARY_RUNS && work < WORK_OF_POOLING && !isStopped; n++) {
      Map<String, Value> replaced = new HashMap<>();
      Map<Integer, Value> values = new HashMap<>();
      for (Map.Entry<Integer, Value> one : typed.entrySet())
        if (n % 2 == 0 || generator.below(3) > 0)
          values.put(one.getKey(), replaced.computeIfAbsent(one.getValue().kind + " " + one.getValue(), key -> generator.ordinary(one.getValue())));
      Trial trial = run(values, generator, Trial.FUEL);
      if (trial.isBuilt) record(trial);
    }
  }

  private Trial least(Trial best, Predicate<Trial> isAlike) throws IllegalAccessException {
    for (Trial before = null; before != best; ) {
      before = best;
      for (Integer slot : before.drawn.keySet())
        for (Trial next = best; next != null; next = simplified(best, slot, isAlike)) best = next;
    }
    return best;
  }

  private double oddity(Integer slot, Value v) {
    if (Branches.measured != null || isOfBrokenLaw) return v.oddityInTest();
    return v.oddity() + (positive.contains(slot) && !(v.number() > 0) ? ODDITY_OF_ZERO : 0);
  }

  private double oddity(Trial trial) {
    // Values that break a law only by the sign of a zero make it look harmless.
    double all = trial.message.contains("-0.0") ? ODDITY_OF_SIGNED_ZERO : 0;
    for (Map.Entry<Integer, Value> one : trial.drawn.entrySet()) all += 1 + oddity(one.getKey(), one.getValue());
    return isOfBrokenLaw ? all + ODDITY_OF_REPEAT * repeats(trial) : all;
  }

  /** Equal numbers hide which of them a wrong result came from. */
  private static int repeats(Trial trial) {
    Set<Double> seen = new HashSet<>();
    int all = 0;
    for (Value v : trial.drawn.values()) if ("BSIJFD".indexOf(v.kind) >= 0 && !seen.add(v.number())) all++;
    return all;
  }

  private Trial simplified(Trial trial, Integer slot, Predicate<Trial> isAlike) throws IllegalAccessException {
    Value old = trial.drawn.get(slot);
    for (Value simpler : old == null ? List.<Value>of() : old.simpler()) {
      double gain = oddity(slot, old) - oddity(slot, simpler);
      if (gain < 0 || gain == 0 && !(isOfBrokenLaw && repeats(trial) > 0)) continue;
      // A large number in place of an infinite one would turn an endless run into a long one.
      if (trial.isWithoutEnd() && simpler.isLarge() && !old.isLarge()) continue;
      Map<Integer, Value> alone = new HashMap<>(trial.drawn), together = new HashMap<>(trial.drawn);
      alone.put(slot, simpler);
      // Values that have to be equal can only change together.
      for (Map.Entry<Integer, Value> other : together.entrySet()) {
        Value v = other.getValue();
        if (v.kind == old.kind && v.bits == old.bits && v.text.equals(old.text)) other.setValue(simpler);
      }
      for (Map<Integer, Value> values : alone.equals(together) ? List.of(alone) : List.of(alone, together)) {
        if (work > WORK_OF_SHRINKING || isStopped) return null;
        Trial other = run(values, null, Trial.FUEL);
        if (isAlike.test(other) && oddity(other) < oddity(trial)) return other;
      }
    }
    return null;
  }

  @Override
  public synchronized String result() {
    int probes = 0, unreached = 0;
    if (!isStopped)
      for (Probes.Body body : entered) {
        probes += body.size;
        unreached += body.unreached();
      }
    StringBuilder all = new StringBuilder();
    for (boolean flag : new boolean[] {isBuilt, isCalled, isSaturated}) all.append(flag ? " 1" : " 0");
    all.append(' ').append(probes == 0 ? 100 : (100 * unreached + probes - 1) / probes);
    if (witness == null) all.append(" 0");
    else witness.writeValues(all);
    all.append(' ').append(strings.size());
    int number = 0;
    for (String text : strings) all.append(' ').append(number++).append(' ').append(Value.of(text));
    all.append(' ').append(pooled.size()).append(String.join("", pooled));
    all.append(' ').append(sampled.size()).append(String.join("", sampled)).append(" 0 0");
    for (Trial failure : failures.values()) failure.writeFailure(all);
    return all.toString();
  }
}
