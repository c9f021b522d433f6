import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The goals that the runs of tests have met since the last reset. jvm/fuzzer.hpp says what a goal is. */
final class Pool {
  static final Set<String> MET = new HashSet<>();
  private static final Set<Long> SEEN = new HashSet<>();
  /** By jump and write: the runs that took it on a known path. */
  private static final Map<String, Integer> VISITS = new HashMap<>();
  private static final Set<Integer> ALTERNATIVES = Set.of(1, 6, 20);

  static void clear() {
    MET.clear();
    SEEN.clear();
    VISITS.clear();
  }

  /** Most runs repeat an earlier one, which a hash tells without building their goals. */
  static boolean isRepeated(Trial trial, String method) {
    long hash = java.util.Objects.hash(method, trial.key(), trial.isBuilt, trial.isTelling);
    for (String branch : Branches.end()) hash += Long.rotateLeft(branch.hashCode() * 0x9e3779b97f4a7c15L, 31) * branch.hashCode();
    return !SEEN.add(hash);
  }

  /** Returns the jumps and writes of the latest run, if it is an alternative for one of them. Successive runs are too alike to all be one. */
  static Set<String> jumpsOfAlternative(Trial trial) {
    if (trial.failure != null || trial.hasLargeValue()) return Set.of();
    boolean isWanted = false;
    Set<String> all = Branches.jumpsAndWrites();
    for (String name : all) isWanted |= ALTERNATIVES.contains(VISITS.merge(name, 1, Integer::sum));
    return isWanted ? all : Set.of();
  }

  /** Returns the goals of the latest run. One that no test should repeat has none. */
  static Set<String> goalsOf(Trial trial, String method) {
    Set<String> all = new HashSet<>();
    Set<String> taken = Branches.end();
    if (!trial.isRepeatable()) return all;
    for (String branch : taken) {
      all.add(branch);
      if (trial.failure == null) all.add("returns " + branch);
      if (branch.startsWith(method)) all.add("called " + branch);
      if (branch.startsWith(method) && trial.failure == null) all.add("called returns " + branch);
    }
    if (trial.isTelling && trial.failure == null && taken.contains(method)) all.add("tells " + method);
    if (trial.measuredFrame() != null) all.add("throws " + trial.failure + " " + trial.measuredFrame().getLineNumber());
    return all;
  }

  static void writeResults(Set<String> goals, List<Value> seen, StringBuilder all) {
    Set<String> sorted = new TreeSet<>(goals);
    sorted.addAll(DrawnOrders.goals());
    all.append(' ').append(sorted.size());
    for (String goal : sorted) all.append(' ').append(URLEncoder.encode(goal, StandardCharsets.UTF_8));
    all.append(' ').append(seen.size());
    for (Value v : seen) all.append(' ').append(v.kind).append(' ').append(v);
  }

  /** Returns the words that jvm/fuzzer.cpp reads. */
  static String written(Trial trial, Set<String> goals) {
    StringBuilder all = new StringBuilder(" ").append(trial.failure == null ? "-" : Trial.word(trial.failure));
    trial.writeValues(all);
    // A sample has no goals, and nobody asks whose fault its exception is.
    if (trial.failure != null && goals.isEmpty()) all.append(" 0");
    else if (trial.failure != null) trial.writeFrames(all);
    writeResults(goals, trial.seen, all);
    all.append(' ').append(trial.stateBefore).append(' ').append(trial.stateAfter).append(' ').append(trial.readings().size());
    for (Graph.Reading r : trial.readings())
      all.append(' ').append(r.result()).append(' ').append(URLEncoder.encode(r.expression(), StandardCharsets.UTF_8))
          .append(r.isPrimitive() ? " 1 " : " 0 ").append(r.value().kind).append(' ').append(r.value())
          .append(r.usesIterator() ? " 1 =" : " 0 =").append(URLEncoder.encode(r.methods(), StandardCharsets.UTF_8));
    return all.toString();
  }
}
