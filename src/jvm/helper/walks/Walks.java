// SPDX-License-Identifier: Apache-2.0
import java.net.URL;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** Seeded random walks over the members of one class (docs/decisions/0030-random-walks.md). A subclass says what they look for. */
abstract class Walks implements Fuzzer.Job {
  private static final int WALKS_OF_DOMAIN = 4, WALKS_RUN_TWICE = 6, PATIENCE = 400, WORK_OF_WALK = 100;
  /** One of so many walks takes a size from the constants between these two. Single calls reach the smaller sizes. */
  private static final int WALKS_OF_SIZE = 8, LEAST_SIZE = 16, MOST_SIZE = 1024;

  /** What jvm/fuzzer.cpp sends beside the aim. */
  static final class Wish {
    /** By type, as in callers/members.hpp. */
    final Map<String, Set<String>> members = new HashMap<>(), producers = new HashMap<>();
    /** The names that the aim is about. */
    final Set<String> names = new HashSet<>();
    /** The classes whose writes count, beside the measured one. */
    final Set<String> watched = new HashSet<>();
    final List<URL> before = new ArrayList<>(), after = new ArrayList<>();
    final List<Object> constants = new ArrayList<>();
    final Restrictions restrictions = new Restrictions();
    final IteratorStates.Table iterators = new IteratorStates.Table();
    boolean mayPassNull;
  }

  final Wish wish;
  final Version version;
  Class<?> subject;
  volatile boolean isStopped;
  /** The number of this walk, and that of the latest one which took a new edge or found something. */
  int number, latest;
  private final List<String> kept = new ArrayList<>();
  private final Set<String> entered = new HashSet<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Members> members = new ArrayList<>();
  private Domain domain;
  private boolean isSaturated, hasInstance;

  Walks(Wish wish) {
    this.wish = wish;
    version = new Version(wish.before, null, wish.restrictions.assumed).fresh();
    Probes.forgetEdges();
  }

  abstract void begin();

  abstract boolean admits(Term call);

  /** Sees the latest call, while the probes still describe it. Returns whether the walk goes on. */
  abstract boolean goesOn(List<Term> calls, Run run);

  /** Returns whether further walks follow in this request. */
  abstract boolean end(List<Term> calls, Run run);

  boolean hasOrdinaryValues() {
    return false;
  }

  /** Returns how often this walk repeats its first writing call, so that a structure grows past a constant of its code; 0: it does not. */
  int size() {
    List<Integer> sizes = new ArrayList<>();
    for (Object constant : wish.constants)
      if (constant instanceof Integer n && n >= LEAST_SIZE && n <= MOST_SIZE) sizes.add(n);
    int turn = number / WALKS_OF_SIZE;
    if (sizes.isEmpty() || number % WALKS_OF_SIZE != WALKS_OF_SIZE - 1) return 0;
    return sizes.get(turn % sizes.size()) * (turn / sizes.size() % 3 == 2 ? 2 : 1) + (turn / sizes.size() % 3 == 1 ? -1 : 1);
  }

  /** Goes on where the last request has stopped. */
  final void search(String of, long most) {
    kept.clear();
    if (subject == null) {
      subject = version.type("L" + of + ";");
      for (Class<?> key : List.of(Integer.class, String.class)) members.add(new Members(wish, key));
    }
    for (boolean goesOn = true; goesOn && Version.work < most && !isStopped && !isSaturated; number++) {
      if (number % WALKS_OF_DOMAIN == 0) domain = new Domain(random, wish.constants, hasOrdinaryValues(), wish.mayPassNull);
      Members api = members.get(number / WALKS_OF_DOMAIN % 5 == 4 ? 1 : 0);
      Run run = version.begin();
      Walk walk = new Walk(this, api, domain, run);
      begin();
      walk.draw(Typed.of(subject, api.key));
      hasInstance |= walk.holdsObject();
      goesOn = end(walk.calls, run);
      if (number < WALKS_RUN_TWICE && !version.begin().all(walk.calls).endsLike(version.begin().all(walk.calls))) noteStaticState(walk.calls);
      Version.work += WORK_OF_WALK;
      isSaturated = number > 3 * latest + (entered.isEmpty() ? WALKS_RUN_TWICE : PATIENCE);
    }
  }

  /** A walk has ended in another way than before. Returns whether static state may be the cause, and not chance. */
  final boolean noteStaticState(List<Term> walk) {
    if (version.isStateful) return false;
    version.isStateful = version.fresh().begin().all(walk).endsLike(version.fresh().begin().all(walk));
    return version.isStateful;
  }

  final boolean made(List<Term> calls, Run run) {
    noteCoverage();
    // A large number may be what made the call long.
    if (Run.isLast(run.outcomes.get(run.outcomes.size() - 1)) && run.thrown != null)
      for (Term t : calls.get(calls.size() - 1).addParts(new ArrayList<>()))
        if (t.value.isLarge()) wish.constants.removeIf(c -> c instanceof Number n && Math.abs(n.doubleValue()) >= Math.abs(t.value.number()) - 1);
    return goesOn(calls, run) && !isStopped;
  }

  final void noteCoverage() {
    if (Probes.recordEdges()) latest = number;
    for (Probes.Body body : Probes.ENTERED)
      if (body.walks != this) {
        body.walks = this;
        entered.add(body.name);
        for (Object c : body.constants)
          if ((c instanceof Number || c instanceof String s && !s.contains(" ")) && !wish.constants.contains(c)) wish.constants.add(c);
      }
  }

  private static String word(String text) {
    return " =" + URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /** Adds a walk to the reply, with the ends of its calls in the run. The names say what it shows, and the focus is the call that matters. The failure may be null. */
  final synchronized void keep(List<Term> walk, Run run, int focus, Collection<String> names, Trial failure) {
    latest = number;
    StringBuilder ends = new StringBuilder();
    for (Value outcome : run.outcomes) ends.append(outcome.kind == Run.THROWN ? 'X' : outcome.kind == 'Z' && outcome.bits != 0 ? 'T' : 'R');
    StringBuilder all = new StringBuilder(word(Term.code(walk)) + word(ends.toString()) + " " + focus + " " + names.size());
    for (String name : names) all.append(word(name));
    for (boolean isTyped : new boolean[] {false, true}) {
      WalkSource source = new WalkSource(walk, subject.getPackageName(), isTyped);
      all.append(' ').append(walk.size());
      for (Term call : walk)
        all.append(word(call.name) + word(source.statement(call)) + word(call.times > 1 ? source.statement(call) : source.expression(call, null)) + word(source.variable(call))
            + word(call.times > 1 ? "V" : WalkSource.erasedResult(call).descriptorString()));
      all.append(' ').append(source.literals.size());
      for (Value v : source.literals) all.append(' ').append(v.kind).append(' ').append(v);
    }
    all.append(failure == null ? " 0" : " 1");
    if (failure != null) failure.writeFailure(all);
    kept.add(all.toString());
  }

  @Override
  public final void stop() {
    isStopped = true;
  }

  @Override
  public final synchronized String result() {
    return (hasInstance ? " 1 0 " : " 0 0 ") + (isSaturated ? 1 : 0) + " 0 0 0 0 0 " + Version.work + " " + kept.size() + String.join("", kept);
  }

  /** Runs a walk that was kept, and returns it as a test with one result for each call. The last call may lack an end. */
  static String repeated(String code, ClassLoader classes) {
    List<Term> walk = Term.parse(code);
    Branches.begin();
    List<Value> outcomes = new Version(List.of(), classes, Set.of()).begin().all(walk).outcomes;
    Set<String> goals = Branches.end();
    if (outcomes.size() < walk.size() || outcomes.contains(Run.VOID)) return " 0 0 0 0 0 0 0 0 0 0";
    StringBuilder all = new StringBuilder(" 0 0 0 0 0 0 1 - 0");
    Pool.writeResults(goals, outcomes, all);
    return all + " 0 0 0 0 0 0";
  }
}
