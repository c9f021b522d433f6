// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Walks on two versions that each take one liberty, in turn. A liberty is dropped once it has shown a difference, or if no walk can take it. */
final class CarelessWalks extends DifferingWalks {
  private static final int WALKS_OF_TRIAL = 16;

  private final List<Liberty> open = new ArrayList<>(List.of(Liberty.values()));
  /** Counts the walks of each liberty, until one takes it. */
  private final Map<Liberty, Integer> tried = new EnumMap<>(Liberty.class);
  private int turn;

  CarelessWalks(Wish wish, boolean countsOtherExceptions) {
    super(wish, countsOtherExceptions);
    open.remove(Liberty.NONE);
    if (wish.iterators.replacing.isEmpty()) open.remove(Liberty.ITERATION);
  }

  @Override
  boolean repeatsAnyCall() {
    return false;
  }

  @Override
  int walksOfLong() {
    return Integer.MAX_VALUE;
  }

  @Override
  int size() {
    return 0;
  }

  @Override
  boolean isDone() {
    return open.isEmpty();
  }

  @Override
  void begin(Run run) {
    super.begin(run);
    liberty = open.get(turn++ % open.size());
  }

  @Override
  void note(IteratorStates states, Term call, Run run) {
    if (liberty != Liberty.ITERATION) super.note(states, call, run);
    else if (!wish.iterators.replacing.contains(call.name)) states.noteAlone(call, run);
  }

  /** No caller relies on an iteration that the old version refuses. */
  @Override
  String kindOf(Value a, Value b) {
    return liberty == Liberty.ITERATION && a.kind == Run.THROWN ? null : super.kindOf(a, b);
  }

  @Override
  boolean goesOn(List<Term> calls, Run run) {
    boolean isRefused = liberty == Liberty.ITERATION && run.thrown != null && wish.iterators.has(calls.get(calls.size() - 1));
    return super.goesOn(calls, run) && !isRefused;
  }

  @Override
  Liberty libertyOf(List<Term> walk) {
    boolean isTaken = liberty == Liberty.ITERATION ? replacesDuringIteration(walk) : Term.partsOf(walk).stream().anyMatch(this::takesLiberty);
    return isTaken ? liberty : Liberty.NONE;
  }

  private boolean takesLiberty(Term t) {
    return switch (liberty) {
      case CALLBACKS -> t.kind == Term.Kind.CALLS_BACK;
      case TIES -> t.kind == Term.Kind.CONSTANT && t.name.equals("Ljava/util/Comparator;");
      case ALIASES -> t.name.equals(Members.HOLDER);
      case NULL -> t.kind == Term.Kind.NULL;
      case NONE, ITERATION -> false;
    };
  }

  private boolean replacesDuringIteration(List<Term> walk) {
    Set<Integer> earlier = new HashSet<>(), passed = new HashSet<>();
    for (Term call : walk) {
      if (wish.iterators.has(call) && passed.contains(call.operands.get(0).number())) return true;
      if (wish.iterators.replacing.contains(call.name)) passed.addAll(earlier);
      earlier.add(call.number());
    }
    return false;
  }

  @Override
  boolean end(List<Term> calls, Run run) {
    boolean mayBeTaken = liberty == Liberty.ITERATION ? calls.stream().anyMatch(wish.iterators::has) : libertyOf(calls) != Liberty.NONE;
    if (mayBeTaken) tried.put(liberty, Integer.MIN_VALUE);
    boolean goesOn = super.end(calls, run);
    if (!goesOn || tried.merge(liberty, 1, Integer::sum) == WALKS_OF_TRIAL) open.remove(liberty);
    return goesOn;
  }
}
