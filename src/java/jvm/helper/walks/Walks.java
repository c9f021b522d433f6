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
import java.util.TreeSet;
import java.util.function.Consumer;

/** Seeded random walks over the members of one class (docs/decisions/0030-random-walks.md). A subclass says what they look for. */
abstract class Walks implements Fuzzer.Job {
  private static final int WALKS_OF_DOMAIN = 4, WALKS_RUN_TWICE = 6, PATIENCE = 400, WORK_OF_WALK = 100;
  /** One of so many walks takes a size from the constants between these two. Single calls reach the smaller sizes. */
  private static final int WALKS_OF_SIZE = 8, LEAST_SIZE = 16, MOST_SIZE = 1024;
  /** One of so many walks is not aimed. The number shares no factor with the other periods. */
  private static final int WALKS_OF_UNAIMED = 7;
  /** So many walks with keys are followed by one with type arguments from the program, if it suggests some. */
  private static final int WALKS_OF_BOUND = 3;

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
    /** By member or edited method, as in equiv/java/distances.hpp. */
    final Map<String, Integer> distances = new HashMap<>();
    /** These members only build states. */
    final Set<String> excluded = new HashSet<>();
    final Set<String> invariants = new TreeSet<>();
    boolean mayPassNull, isCareful;
    long turn;
  }

  final Wish wish;
  final Version version;
  Class<?> subject;
  volatile boolean isStopped;
  /** The number of this walk, and that of the latest one which took a new edge or found something. */
  int number, latest;
  Liberty liberty = Liberty.NONE;
  boolean hasPersistentCall, hasInstance, hasRunEdit;
  private final List<String> kept = new ArrayList<>();
  private final Set<String> entered = new HashSet<>();
  private final SplittableRandom random, randomOfLong, randomOfBound, randomOfPairs;
  private final List<Members> members = new ArrayList<>();
  private List<Typed> bound;
  private int walksOfBound;
  private Domain domain;
  private volatile Set<String> branches;
  private boolean isSaturated, isLong, hasInstanceOfKeys;

  Walks(Wish wish) {
    this.wish = wish;
    random = new SplittableRandom(3 * wish.turn + 1);
    randomOfLong = new SplittableRandom(3 * wish.turn + 2);
    randomOfBound = new SplittableRandom(3 * wish.turn + 3);
    randomOfPairs = new SplittableRandom(-1 - wish.turn);
    version = new Version(wish.before, null, wish.restrictions.assumed).fresh();
    Probes.forgetEdges();
  }

  abstract void begin(Run run);

  abstract boolean admits(Term call);

  /** Sees the latest call, while the probes still describe it. Returns whether the walk goes on. */
  abstract boolean goesOn(List<Term> calls, Run run);

  /** Returns whether further walks follow in this request. */
  abstract boolean end(List<Term> calls, Run run);

  /** The walk may make a call on this result. */
  boolean mayCall(Term result) {
    return true;
  }

  /** The walk may pass this result to the member. The receiver is null unless it is a result too. */
  boolean mayPass(Term result, String member, Term receiver) {
    return true;
  }

  /** A new iterator gets most of the next calls, since any other call would end its use. */
  boolean staysWithIterators() {
    return false;
  }

  boolean hasOrdinaryValues() {
    return false;
  }

  /** Long walks repeat any writing call and pass long arguments. Otherwise they only let a persistent structure grow. */
  boolean repeatsAnyCall() {
    return false;
  }

  /** The outcomes of the calls matter, and so does what a call leaves in its arguments. */
  boolean observesArguments() {
    return false;
  }

  /** A long walk follows so many others. */
  int walksOfLong() {
    return WALKS_OF_SIZE;
  }

  /** Returns the iterations of the latest loop that have returned in each version. */
  int iterationsOf(Run run) {
    return run.index;
  }

  /** Nothing is left to look for. */
  boolean isDone() {
    return isSaturated;
  }

  /** Returns the branches that the reply has, as the goals of one test; null if it has none. */
  Set<String> branches() {
    return null;
  }

  /** Returns the liberty that these calls take. */
  Liberty libertyOf(List<Term> walk) {
    return Liberty.NONE;
  }

  /** Returns the failure that has kept the walks from their aim, or null. */
  Trial obstacle() {
    return null;
  }

  final boolean isLongWalk() {
    return isLong;
  }

  final boolean admitsAll(Term statement) {
    for (Term call : statement.body())
      if (!admits(call) || call.isLoop() && wish.excluded.contains(call.name)) return false;
    return true;
  }

  final boolean keepsResultOf(Term call) {
    return !wish.excluded.contains(call.name) || !call.callable.hasReceiver() && call.callable.result.raw == subject;
  }

  /** Returns none for a walk that is not aimed. */
  final Map<String, Integer> distances() {
    return number % WALKS_OF_UNAIMED == WALKS_OF_UNAIMED - 1 ? Map.of() : wish.distances;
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
      Bindings bindings = new Bindings(wish);
      for (Class<?> key : List.of(Integer.class, String.class)) members.add(new Members(wish, key, bindings));
      bound = bindings.ofClass(subject);
    }
    for (boolean goesOn = true; goesOn && Version.work < most && !isStopped && !isDone(); number++) {
      if (number % WALKS_OF_DOMAIN == 0) domain = new Domain(random, wish.constants, hasOrdinaryValues(), wish.mayPassNull);
      Members api = members.get(number / WALKS_OF_DOMAIN % 5 == 4 ? 1 : 0);
      boolean needsBound = !bound.isEmpty() && number >= WALKS_OF_BOUND && !hasInstanceOfKeys;
      // The keys get some further tries, since only strings or rare values may build an instance.
      if (!needsBound || number % WALKS_OF_BOUND == 0) goesOn = shortAndLong(Typed.of(subject, api.key), api, domain, randomOfLong);
      if (goesOn && !isDone() && (needsBound || !bound.isEmpty() && number % WALKS_OF_BOUND == WALKS_OF_BOUND - 1))
        goesOn = shortAndLong(bound.get(walksOfBound++ % bound.size()), api, new Domain(randomOfBound, wish.constants, hasOrdinaryValues(), wish.mayPassNull), randomOfBound);
      isSaturated = number > 3 * latest + (entered.isEmpty() ? WALKS_RUN_TWICE + bound.size() : PATIENCE);
    }
    branches = branches();
  }

  /** Makes one walk, and a long one if that is due. Returns whether further walks follow in this request. */
  private boolean shortAndLong(Typed type, Members api, Domain values, SplittableRandom ofLong) {
    isLong = false;
    boolean goesOn = walk(type, api, values, null, walk -> walk.draw(type, List.of()));
    if (!goesOn || (number + 1) % walksOfLong() != 0) return goesOn;
    isLong = true;
    boolean hasLoops = repeatsAnyCall() || hasPersistentCall;
    if (hasLoops) {
      Domain own = new Domain(ofLong, wish.constants, hasOrdinaryValues(), false);
      goesOn = walk(type, api, own, new Loops(wish.constants, own), walk -> walk.draw(type, List.of()));
    }
    if (!goesOn || Combination.combining(api, type).isEmpty()) return goesOn;
    Domain ofPair = new Domain(randomOfPairs, wish.constants, hasOrdinaryValues(), false);
    int size = hasLoops && ofPair.below(2) == 0 ? new Loops(wish.constants, ofPair).sizeOfOperand() : 0;
    return walk(type, api, ofPair, null, walk -> {
      walk.combine(type, size);
      walk.draw(type, List.of());
    });
  }

  /** Returns whether further walks follow in this request. */
  private boolean walk(Typed type, Members api, Domain values, Loops loops, Consumer<Walk> calls) {
    Run run = version.begin();
    begin(run);
    Walk walk = new Walk(this, api, values, run, loops);
    calls.accept(walk);
    hasInstanceOfKeys |= !bound.contains(type) && !walk.held.isEmpty();
    hasInstance |= !walk.held.isEmpty();
    boolean goesOn = end(walk.calls, run);
    if (!isLong && number < WALKS_RUN_TWICE && !version.begin().all(walk.calls).endsLike(version.begin().all(walk.calls))) noteStaticState(walk.calls);
    Version.work += WORK_OF_WALK;
    return goesOn && (walk.unrolled.isEmpty() || walk(type, api, values, null, next -> next.draw(type, walk.unrolled)));
  }

  /** A walk has ended in another way than before. Returns whether static state may be the cause, and not chance. */
  final boolean noteStaticState(List<Term> walk) {
    if (version.isStateful) return false;
    version.isStateful = version.fresh().begin().all(walk).endsLike(version.fresh().begin().all(walk));
    return version.isStateful;
  }

  final boolean made(List<Term> calls, Run run) {
    noteCoverage();
    for (Probes.Body body : wish.distances.isEmpty() ? List.<Probes.Body>of() : Probes.ENTERED)
      if (wish.distances.getOrDefault(body.name, 1) == 0) hasRunEdit = calls.get(calls.size() - 1).callable.runsEdit = true;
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
      WalkSource source = new WalkSource(walk, subject.getPackageName(), isTyped, ends.indexOf("X") >= 0);
      all.append(' ').append(walk.size());
      for (Term call : walk)
        all.append(word(call.name) + word(source.statement(call)) + word(source.asserted(call)) + word(source.variable(call))
            + word(call.isLoop() ? "V" : WalkSource.erasedResult(call).descriptorString()));
      all.append(' ').append(source.literals.size());
      for (Value v : source.literals) all.append(' ').append(v.kind).append(' ').append(v);
    }
    all.append(' ').append(libertyOf(walk).ordinal()).append(failure == null ? " 0" : " 1");
    if (failure != null) failure.writeFailure(all);
    kept.add(all.toString());
  }

  @Override
  public final void stop() {
    isStopped = true;
  }

  @Override
  public final synchronized String result() {
    StringBuilder all = new StringBuilder(hasInstance ? " 1" : " 0").append(hasRunEdit ? " 1" : " 0").append(isDone() ? " 1" : " 0").append(" 0 0 0");
    if (branches != null) Pool.writeResults(branches, List.of(), all.append(" 1 - 0"));
    all.append(branches != null ? " 0 0 0" : " 0").append(" 0 ").append(Version.work).append(' ').append(kept.size()).append(String.join("", kept));
    if (obstacle() != null) obstacle().writeFailure(all);
    return all.toString();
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
