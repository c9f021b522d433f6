// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps the shortest walks that take a new branch, or that notice a fault: a negated jump, or a dropped or redirected write.
 * The names are what other tests have done: the branches that they take, and "shows FAULT".
 */
final class TestingWalks extends Walks {
  private static final int LONGEST_TEST = 40, EAGER_TRIES = 12;
  private static final String SHOWS = "shows ";

  private final Map<String, Integer> visits = new HashMap<>();
  private final Set<String> settled = new HashSet<>();

  TestingWalks(Wish wish) {
    super(wish);
  }

  @Override
  int size() {
    return 0;
  }

  @Override
  boolean observesArguments() {
    return true;
  }

  @Override
  void begin(Run run) {
    Branches.begin();
  }

  @Override
  boolean admits(Term call) {
    return true;
  }

  /** A crash may leave a broken object, whose further results nobody has promised. */
  private static boolean isCrash(Run run) {
    return run.thrown instanceof NullPointerException || run.thrown instanceof ClassCastException || run.thrown instanceof Error
        || run.thrown instanceof ArrayIndexOutOfBoundsException;
  }

  @Override
  boolean goesOn(List<Term> calls, Run run) {
    if (isCrash(run) || Run.isLast(run.outcomes.get(run.outcomes.size() - 1))) calls.remove(calls.size() - 1);
    return true;
  }

  /** A walk as it runs without a fault, up to a crash. */
  private final class Expected {
    final List<Term> walk;
    final Run run = version.begin();
    long spent;

    Expected(List<Term> calls) {
      Branches.end();
      int n = 0;
      for (; n < calls.size() && !Run.isLast(run.step(calls.get(n))) && !isCrash(run); n++) spent = Math.max(spent, Probes.spent);
      walk = calls.subList(0, n);
    }

    /** Returns how many calls notice the fault, or 0. A test that hangs is a poor one, so it has to notice the fault otherwise. */
    int noticing(String fault) {
      if (isStopped) return 0;
      Run faulty = version.begin();
      faulty.fuel = 4 * spent + Trial.FUEL / 100;
      Branches.beginWithFault(fault);
      int n = 0;
      while (n < walk.size() && faulty.step(walk.get(n)) != Run.VOID && !Run.differ(run.outcomes.get(n), faulty.outcomes.get(n))) n++;
      Branches.negated = null;
      Value outcome = n == walk.size() ? Run.VOID : faulty.outcomes.get(n);
      return outcome == Run.VOID || outcome == Run.ENDLESS && visits.getOrDefault(fault, 0) < EAGER_TRIES / 2 ? 0 : n + 1;
    }
  }

  /** Returns how many calls it takes to meet the branch or the write without a crash, or 0. */
  private int meeting(List<Term> walk, String name) {
    Run run = version.begin();
    Branches.begin();
    for (int n = 0; n < walk.size() && !isStopped && !Run.isLast(run.step(walk.get(n))) && !isCrash(run); n++)
      if (Branches.hasMet(name)) return n + 1;
    return 0;
  }

  private static String classOf(String name) {
    return name.substring(0, name.indexOf('.'));
  }

  /** The class is a superclass of the walked one, or is nested in one. */
  private boolean isInherited(String of) {
    for (Class<?> c = subject.getSuperclass(); c != null; c = c.getSuperclass())
      if ((of + "$").startsWith(c.getName().replace('.', '/') + "$")) return true;
    return false;
  }

  /** Merely entering a constructor is not worth a test. */
  private boolean isOpenBranch(String name) {
    if (name.contains(".<init>") && !name.contains("#")) return false;
    return !wish.names.contains(name) && !name.contains("#w") && !name.contains(".<clinit>") && Branches.isMeasured(classOf(name));
  }

  private boolean isOpenFault(String name) {
    if (!name.contains("#") || name.contains(".<clinit>") || wish.names.contains(SHOWS + name)) return false;
    return name.contains("#w") || (name.endsWith("j") || name.endsWith("f")) && (Branches.isMeasured(classOf(name)) || isInherited(classOf(name)));
  }

  /** Returns the open branches and faults among these, in a fixed order. */
  private Set<String> openAmong(Set<String> names) {
    Set<String> open = new TreeSet<>();
    for (String name : names)
      if (!settled.contains(name)) (isOpenBranch(name) || isOpenFault(name) ? open : settled).add(name);
    return open;
  }

  @Override
  boolean end(List<Term> calls, Run run) {
    Expected expected = null;
    for (String name : openAmong(Branches.met())) {
      // Many faults are harmless, so one that has stayed unnoticed is tried ever more rarely.
      int visit = visits.merge(name, 1, Integer::sum);
      if (isStopped || visit % (1 + (int) Math.sqrt(visit / EAGER_TRIES)) != 0) continue;
      if (expected == null) expected = new Expected(calls);
      if (isOpenFault(name) && expected.noticing(name) > 0) add(expected.walk, name, walk -> isStopped ? 0 : new Expected(walk).noticing(name));
      else if (isOpenBranch(name) && (visit > 2 || !isOpenFault(name))) add(expected.walk, name, walk -> meeting(walk, name));
    }
    return true;
  }

  private void add(List<Term> calls, String name, Shrinking.Judge judge) {
    List<Term> least = Shrinking.least(calls, judge);
    int focus = least == null || least.size() > LONGEST_TEST ? -1 : meeting(least, name) - 1;
    if (focus < 0) return;
    Expected test = new Expected(least);
    Branches.begin();
    // Chance or static state would seem to show every fault.
    if (!test.run.endsLike(version.begin().all(least))) return;
    Set<String> met = Branches.met(), shown = openAmong(met);
    shown.removeIf(fault -> !isOpenFault(fault) || test.noticing(fault) == 0);
    wish.names.addAll(met);
    for (String fault : shown) wish.names.add(SHOWS + fault);
    keep(least, test.run, focus, shown, null);
  }
}
