// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Keeps the shortest walks that fail, among those that a careful caller could write. The names are the members that may create an instance. */
final class FailingWalks extends Walks {
  /** The drivers find shorter failures, and know more about the arguments that a method expects. */
  private static final int SHORTEST = 4;
  private static final String LAW = "heapsumlaws/CollectionLaw";

  private final Set<String> examined = new HashSet<>();
  private final List<List<Term>> failing = new ArrayList<>();
  private final List<String> keys = new ArrayList<>();
  /** The failures that these members have shared. Each is examined once more, in a state that one of them does not refuse. */
  private final Map<String, Set<String>> refusedBy = new HashMap<>();
  /** Each walk ends with the collection law, and only that may fail. */
  private final boolean isOfLaw;
  private Manners manners;

  /**
   * A careful caller passes only numbers, strings and offered elements to one instance. It uses an iterator or a view only until it
   * goes back to the instance, and an iterator as the table of the wish allows.
   */
  private final class Manners {
    private final List<Integer> usable = new ArrayList<>();
    private final IteratorStates iterators = new IteratorStates(wish.iterators);
    /** The latest call, if it has taken an element from a list that the instance has returned. */
    private int offered = Integer.MIN_VALUE;

    boolean allow(Term call) {
      if (call.name.startsWith(LAW)) return true;
      boolean hasReceiver = call.callable.hasReceiver();
      for (Term t : Term.partsOf(call.operands.subList(hasReceiver ? 1 : 0, call.operands.size()))) {
        boolean isPlain = t.kind == Term.Kind.LITERAL || t.kind == Term.Kind.INDEX || t.kind == Term.Kind.RESULT && t.number() == offered
            || t.name.startsWith("java/util/Comparator") || t.name.endsWith("/ArrayList;");
        if (!isPlain || !hasReceiver && t.kind == Term.Kind.LITERAL && t.value.kind != 'Z' && !(t.value.number() > 1)) return false;
      }
      if (!hasReceiver) return usable.isEmpty() && wish.names.contains(call.name);
      int on = call.operands.get(0).number();
      return usable.contains(on) && (on == usable.get(0) || !Members.isOfProgram(call.callable.owner.raw)) && iterators.allow(call);
    }

    void note(Term call, Value outcome, Run run) {
      int on = call.callable.hasReceiver() ? call.operands.get(0).number() : -1;
      usable.subList(usable.indexOf(on) + 1, usable.size()).clear();
      if (call.kind == Term.Kind.CHAIN) usable.clear();
      offered = call.name.startsWith("java/util/List.get(") ? call.number() : Integer.MIN_VALUE;
      if (outcome.kind == 'O') usable.add(call.number());
      iterators.note(call, run);
    }
  }

  FailingWalks(Wish wish, boolean isOfLaw) {
    super(wish);
    this.isOfLaw = isOfLaw;
  }

  @Override
  boolean hasOrdinaryValues() {
    return true;
  }

  @Override
  void begin() {
    manners = new Manners();
  }

  @Override
  boolean admits(Term call) {
    return manners.allow(call);
  }

  /** A call that throws is taken back. If it has changed something, a later failure does not repeat without it. */
  @Override
  boolean goesOn(List<Term> calls, Run run) {
    Value outcome = run.outcomes.get(run.outcomes.size() - 1);
    if (outcome.kind != Run.THROWN) {
      manners.note(calls.get(calls.size() - 1), outcome, run);
      return true;
    }
    String key = outcome == Run.VOID || isOfLaw != outcome.text.endsWith(".BrokenLaw") ? null : new Trial(run.thrown).key();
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
    Manners careful = new Manners();
    for (Term call : walk) {
      Value outcome = careful.allow(call) ? run.step(call) : Run.VOID;
      if (outcome.kind == Run.THROWN) return outcome != Run.VOID && key.equals(new Trial(run.thrown).key()) ? run.outcomes.size() : 0;
      careful.note(call, outcome, run);
    }
    return 0;
  }

  @Override
  boolean end(List<Term> calls, Run run) {
    if (isOfLaw && !calls.isEmpty()) {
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
      if (needed(least, alone, key) != least.size()) continue;
      Trial failure = new Trial(alone.thrown);
      Set<String> refusing = RefusingMembers.of(least, alone.thrown, this);
      if (!refusing.isEmpty() && refusedBy.putIfAbsent(key, refusing) == null) examined.remove(key);
      keep(least, alone, least.size() - 1, refusing, failure);
    }
    return true;
  }
}
