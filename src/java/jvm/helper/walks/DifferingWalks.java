// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Set;
import java.util.TreeSet;

/** Runs each walk on two versions. A request ends with the first new difference. The names are the methods that may be to blame. */
class DifferingWalks extends Walks {
  private static final int MOST_ALIKE = 2, SMALL_NUMBER = 16, WALKS_OF_CAREFUL_LONG = 3;

  private final Version other;
  private final boolean countsOtherExceptions;
  private final Map<String, Integer> examined = new HashMap<>();
  /** Half of the walks avoid these members, so that a frequent difference hides no other. */
  private final Set<String> blamed = new HashSet<>(), reported = new HashSet<>();
  private Run second;
  private String found;
  private IteratorStates iterators;
  private volatile Trial obstacle;
  private boolean isObstacleOfSetup;

  DifferingWalks(Wish wish, boolean countsOtherExceptions) {
    super(wish);
    other = new Version(wish.after, null, Set.of()).fresh();
    this.countsOtherExceptions = countsOtherExceptions;
    Branches.begin();
    Branches.end();
  }

  @Override
  boolean repeatsAnyCall() {
    return true;
  }

  @Override
  boolean observesArguments() {
    return true;
  }

  @Override
  int walksOfLong() {
    return wish.isCareful ? WALKS_OF_CAREFUL_LONG : super.walksOfLong();
  }

  @Override
  int iterationsOf(Run run) {
    return Math.min(run.index, second.index);
  }

  /** Returns the branches that the new version has taken in the edited methods. */
  @Override
  Set<String> branches() {
    Set<String> all = new TreeSet<>(Branches.end());
    all.removeIf(name -> wish.distances.getOrDefault(name.replaceFirst("#.*", ""), 1) != 0);
    return all;
  }

  @Override
  Trial obstacle() {
    return isObstacleOfSetup || !hasInstance ? obstacle : null;
  }

  /** A failed initializer or a missing class or resource explains more than the exception of a constructor. */
  private void noteObstacle(Throwable thrown) {
    boolean isOfSetup = thrown instanceof LinkageError || thrown instanceof MissingResourceException;
    if (isObstacleOfSetup || !isOfSetup && (obstacle != null || hasInstance)) return;
    Throwable cause = thrown instanceof ExceptionInInitializerError && thrown.getCause() != null ? thrown.getCause() : thrown;
    Trial trial = new Trial(cause);
    if (cause instanceof NoClassDefFoundError || cause instanceof MissingResourceException) trial.message = String.valueOf(cause.getMessage());
    obstacle = trial;
    isObstacleOfSetup = isOfSetup;
  }

  /** The old version has just made the call. */
  void note(IteratorStates states, Term call, Run run) {
    states.noteWithWrites(call, run);
  }

  @Override
  void begin(Run run) {
    other.isStateful = version.isStateful;
    second = other.begin();
    found = null;
    iterators = new IteratorStates(wish.iterators);
  }

  @Override
  boolean admits(Term call) {
    return iterators.allow(call) && isInBoth(call);
  }

  private boolean isInBoth(Term call) {
    for (Term operand : call.operands)
      if (!isInBoth(operand)) return false;
    if (call.kind == Term.Kind.NULL) return wish.mayPassNull || liberty == Liberty.NULL;
    return !call.isCall() || other.member(call.name) != null && (number % 2 == 0 || !blamed.contains(call.name));
  }

  /** Says which versions throw; null if the outcomes do not differ. */
  String kindOf(Value a, Value b) {
    if (!Run.differ(a, b)) return null;
    boolean isEndless = a == Run.ENDLESS || b == Run.ENDLESS;
    if (a.kind == Run.THROWN && b.kind == Run.THROWN) return countsOtherExceptions && !isEndless ? "both" : null;
    return (a.kind == Run.THROWN ? "old" : b.kind == Run.THROWN ? "new" : "none") + (isEndless ? " endless" : "");
  }

  @Override
  boolean goesOn(List<Term> calls, Run run) {
    Term call = calls.get(calls.size() - 1);
    if ((run.thrown != null || run.unlinked != null) && !Probes.isExhausted()) noteObstacle(run.thrown != null ? run.thrown : run.unlinked);
    Branches.resume();
    Value outcome = second.step(call);
    Branches.end();
    noteCoverage();
    note(iterators, call, run);
    String kind = kindOf(run.outcomes.get(calls.size() - 1), outcome);
    boolean isExcused = kind == null || wish.excluded.contains(call.name) || kind.endsWith("endless") && isLongWalk() && Loops.areLarge(calls);
    found = isExcused ? null : kind;
    return kind == null && !Run.isLast(outcome) && wish.restrictions.align(run, second);
  }

  private int needed(List<Term> walk, Run a, Run b) {
    IteratorStates careful = new IteratorStates(wish.iterators);
    for (Term call : walk) {
      if (!careful.allow(call)) return 0;
      Value was = a.step(call), now = b.step(call);
      note(careful, call, a);
      if (Run.differ(was, now) || Run.isLast(was) || Run.isLast(now)) return found.equals(kindOf(was, now)) ? a.outcomes.size() : 0;
      if (!wish.restrictions.align(a, b)) return 0;
    }
    return 0;
  }

  @Override
  boolean end(List<Term> calls, Run run) {
    if (found == null) return true;
    int tries = examined.merge(liberty + found + calls.get(calls.size() - 1).name, 1, Integer::sum);
    if (tries > MOST_ALIKE && Integer.bitCount(tries) > 1) return true;
    List<Term> least = Shrinking.least(calls, walk -> needed(walk, version.begin(), other.begin()));
    int focus = least == null ? 0 : firstOtherState(least);
    if (least != null && reported.contains(liberty + found + least.get(focus).name)) return true;
    Run alone = least == null ? null : version.fresh().begin();
    if (least == null || needed(least, alone, other.fresh().begin()) != least.size()) {
      boolean isNew = noteStaticState(calls);
      other.isStateful = version.isStateful;
      if (!isNew) blamed.add(calls.get(calls.size() - 1).name);
      return !isNew || end(calls, run);
    }
    reported.add(liberty + found + least.get(focus).name);
    if (focus > 0) blamed.add(least.get(focus).name);
    if (found.endsWith("endless") && !isEndless(least, found.startsWith("old") ? version : other)) return true;
    keep(least, alone, focus, suspects(least, focus), null);
    return false;
  }

  /** Small numbers and no recursion leave no other explanation for a run that outlasts much more fuel. */
  private static boolean isEndless(List<Term> walk, Version slow) {
    for (Term t : Term.partsOf(walk))
      if (t.kind == Term.Kind.LITERAL && t.value.kind != 'C' && !(Math.abs(t.value.number()) <= SMALL_NUMBER)) return false;
    Run run = slow.fresh().begin();
    run.fuel = Trial.LONG_FUEL;
    if (run.all(walk).thrown instanceof StackOverflowError) return true;
    if (!Probes.isExhausted()) return run.thrown instanceof OutOfMemoryError;
    List<StackTraceElement> stack = List.of(Probes.STACKS.get(0));
    return new HashSet<>(stack).size() == stack.size();
  }

  /** Returns the first call after which the private state differs. If it differs from the start, that says nothing. */
  private int firstOtherState(List<Term> walk) {
    Run a = version.begin(), b = other.begin();
    for (int n = 0; n < walk.size() - 1; n++) {
      a.step(walk.get(n));
      b.step(walk.get(n));
      wish.restrictions.align(a, b);
      if (a.state() != b.state()) return n == 0 ? walk.size() - 1 : n;
    }
    return walk.size() - 1;
  }

  /** Returns the named methods that the calls run: those of the focus, and then those from the last call backwards. */
  private Set<String> suspects(List<Term> walk, int focus) {
    Run a = version.fresh().begin(), b = other.fresh().begin();
    List<List<String>> byCall = new ArrayList<>();
    for (Term call : walk) {
      byCall.add(new ArrayList<>());
      for (Run run : List.of(a, b)) {
        run.step(call);
        for (Probes.Body body : Probes.ENTERED) byCall.get(byCall.size() - 1).add(body.name);
      }
    }
    Set<String> all = new LinkedHashSet<>(byCall.get(focus));
    for (int n = walk.size() - 1; n >= 0; n--) all.addAll(byCall.get(n));
    all.retainAll(wish.names);
    return all;
  }
}
