// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the shortest walks that fail, among those that a careful caller could write. The names are the members that may get
 * the handle of another instance.
 */
final class FailingWalks extends Walks {
  /** The drivers find shorter failures, and know more about the arguments that a method expects. */
  private static final int SHORTEST = 4;
  private static final int LONGEST_ARRAY = 4096;
  private static final String LAW = "heapsumlaws/CollectionLaw";

  private final Set<String> examined = new HashSet<>();
  private final List<List<Term>> failing = new ArrayList<>();
  private final List<String> keys = new ArrayList<>();
  /** The failures that these members have shared. Each is examined once more, in a state that one of them does not refuse. */
  private final Map<String, Set<String>> refusedBy = new HashMap<>();
  /** Each walk ends with the collection law, and only that may fail. */
  private final boolean isOfLaw;
  private final Set<String> storing = new HashSet<>();
  private Holders holders;
  private IteratorStates iterators;

  FailingWalks(Wish wish, boolean isOfLaw) {
    super(wish);
    this.isOfLaw = isOfLaw;
  }

  @Override
  boolean hasOrdinaryValues() {
    return true;
  }

  @Override
  boolean staysWithIterators() {
    return true;
  }

  @Override
  void begin(Run run) {
    holders = new Holders(this, run, storing);
    iterators = new IteratorStates(wish.iterators);
  }

  @Override
  boolean mayCall(Term result) {
    return holders.mayCall(result);
  }

  @Override
  boolean mayPass(Term result, String member, Term receiver) {
    return holders.mayPass(result, member, receiver);
  }

  @Override
  boolean admits(Term call) {
    if (call.name.startsWith(LAW)) return holders.isOfCaller(call.operands.get(0));
    if (!call.callable.hasReceiver() && !Members.isOfProgram(call.callable.result.raw)) return false;
    return call.addParts(new ArrayList<>()).stream().allMatch(FailingWalks::isOrdinary) && iterators.allow(call) && holders.allow(call);
  }

  /** Null, a lambda that ignores its arguments and a capacity of 0 or 1 would each explain a failure. */
  private static boolean isOrdinary(Term t) {
    return switch (t.kind) {
      case LITERAL, INDEX, RESULT, CONTAINER, RANGE, CHAIN, LOOP -> true;
      case CALL -> t.callable.hasReceiver()
          || t.operands.stream().noneMatch(one -> one.kind == Term.Kind.LITERAL && "ZL".indexOf(one.value.kind) < 0 && !(one.value.number() > 1));
      case NULL, CONSTANT, IDENTITY, EQUALS, COLLECTS, CALLS_BACK -> false;
    };
  }

  private void note(Term call, Run run) {
    if (call.name.startsWith(LAW)) return;
    holders.note(call);
    iterators.note(call, run);
  }

  /** A call that throws is taken back. If it has changed something, a later failure does not repeat without it. */
  @Override
  boolean goesOn(List<Term> calls, Run run) {
    Value outcome = run.outcomes.get(run.outcomes.size() - 1);
    if (outcome.kind != Run.THROWN) {
      note(calls.get(calls.size() - 1), run);
      return true;
    }
    boolean isExcused = outcome == Run.VOID || outcome == Run.ENDLESS && holders.hasPassedBack;
    String key = isExcused || isOfLaw != outcome.text.endsWith(".BrokenLaw") ? null : new Trial(run.thrown).key();
    Throwable thrown = run.thrown;
    boolean isNew = key != null && !examined.contains(key) && !keys.contains(key);
    Set<String> tried = isNew ? refusedBy.getOrDefault(key, Set.of()) : Set.of();
    boolean areRefusing = tried.stream().allMatch(member -> RefusingMembers.refuses(member, calls, thrown, run));
    if (isNew && (tried.isEmpty() || !areRefusing)) {
      failing.add(List.copyOf(calls));
      keys.add(key);
    }
    calls.remove(calls.size() - 1);
    return areRefusing;
  }

  private Term lawOf(Term instance) {
    Class<?> type = instance.callable.result.raw;
    String owner = type.getName().replace('.', '/');
    if (Collection.class.isAssignableFrom(type)) return call(LAW, "check(Ljava/util/Collection;)Z", instance.result());
    if (Map.class.isAssignableFrom(type)) return call(LAW, "checkMap(Ljava/util/Map;)Z", instance.result());
    return call(LAW, "size(Ljava/lang/Iterable;I)Z", instance.result(), call(owner, "size()I", instance.result()));
  }

  private Term call(String owner, String method, Term... operands) {
    Term term = new Term(Term.Kind.CALL, owner + "." + method, Value.of('I', -1), List.of(operands));
    Class<?> type = version.type("L" + owner + ";");
    term.callable = new Members.Callable(new Typed(type, List.of()), version.member(term.name), Integer.class);
    return term;
  }

  private int needed(List<Term> walk, Run run, String key) {
    begin(run);
    for (Term call : walk) {
      Value outcome = admits(call) ? run.step(call) : Run.VOID;
      if (outcome.kind == Run.THROWN) return outcome != Run.VOID && key.equals(new Trial(run.thrown).key()) ? run.outcomes.size() : 0;
      note(call, run);
    }
    return 0;
  }

  /** An index may be out of bounds only because an array is shorter than another, or than a number says. */
  private boolean needsShortArray(List<Term> walk, Throwable thrown, String key) {
    List<Term> arrays = Term.partsOf(walk);
    double length = 0;
    for (Term t : arrays) length = Math.max(length, t.kind == Term.Kind.LITERAL ? t.value.number() : t.operands.size());
    arrays.removeIf(t -> t.kind != Term.Kind.CONTAINER || !t.name.startsWith("[") || t.name.length() > 2);
    if (!(thrown instanceof IndexOutOfBoundsException) || arrays.isEmpty()) return false;
    for (Term array : arrays) {
      List<Term> elements = new ArrayList<>(array.operands);
      for (int n = 0; elements.size() < Math.min(2 * length + 2, LONGEST_ARRAY); n++)
        elements.add(array.operands.isEmpty() ? Term.literal(Value.of(array.name.charAt(1), 1)) : elements.get(n));
      walk = Term.replaced(walk, t -> t.kind == Term.Kind.CONTAINER && t.name.equals(array.name) && t.operands.equals(array.operands), array.with(elements));
    }
    return needed(walk, version.begin(), key) == 0;
  }

  @Override
  boolean end(List<Term> calls, Run run) {
    if (isOfLaw && !calls.isEmpty() && holders.isOfCaller(calls.get(0))) {
      calls.add(lawOf(calls.get(0)));
      run.fuel *= 10;
      run.step(calls.get(calls.size() - 1));
      goesOn(calls, run);
    }
    while (!keys.isEmpty()) {
      String key = keys.remove(0);
      List<Term> least = Shrinking.least(failing.remove(0), walk -> needed(walk, version.begin(), key));
      if (least == null || !examined.add(key) || least.size() < SHORTEST && least.stream().noneMatch(t -> t.kind == Term.Kind.CHAIN)) continue;
      Run alone = version.fresh().begin();
      alone.fuel = Trial.LONG_FUEL;
      if (needed(least, alone, key) != least.size() || needsShortArray(least, alone.thrown, key)) continue;
      Trial failure = new Trial(alone.thrown);
      Set<String> refusing = RefusingMembers.of(least, alone.thrown, this);
      if (!refusing.isEmpty() && refusedBy.putIfAbsent(key, refusing) == null) examined.remove(key);
      keep(least, alone, least.size() - 1, refusing, failure);
    }
    return true;
  }
}
