// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the shortest walks of a careful caller that throw or break an invariant, on a class that has had a search of states. The
 * names are the sites at which that search has seen an exception, as "java.lang.IllegalStateException p.C 12".
 */
final class CheckingWalks extends Walks {
  private static final int WORK_OF_INVARIANT = 5, PROBES_OF_WORK = 8, PART_OF_LONG_FUEL = 10;

  private enum Answer { TRUE, FALSE, NONE }

  /** A call that ends in an exception, or after which an invariant is false. */
  private record Failure(String key, Term invariant) {}

  private final Set<String> examined = new HashSet<>();
  private final Map<String, List<Term>> failing = new LinkedHashMap<>();
  private final boolean keeps;
  private IteratorStates iterators;

  /** For --keeps, no search has come before, and each live object is tested. A break is kept for each member and each kind of object. */
  CheckingWalks(Wish wish, boolean keeps) {
    super(wish);
    this.keeps = keeps;
  }

  @Override
  boolean hasOrdinaryValues() {
    return true;
  }

  @Override
  boolean repeatsAnyCall() {
    return true;
  }

  /** The search has covered the short histories. */
  @Override
  int walksOfLong() {
    return keeps && wish.turn == 0 ? super.walksOfLong() : 1;
  }

  @Override
  void begin(Run run) {
    iterators = new IteratorStates(wish.iterators);
  }

  @Override
  boolean admits(Term call) {
    return iterators.allow(call) && !call.has(Term.Kind.NULL);
  }

  @Override
  boolean goesOn(List<Term> calls, Run run) {
    Term call = calls.get(calls.size() - 1);
    iterators.noteAlone(call, run);
    Failure failure = failureOf(calls, run);
    if (hasTwoSuspects(call, failure)) return false;
    if (wish.excluded.contains(call.name)) return failure == null && run.thrown == null;
    if (failure != null && !examined.contains(failure.key)) failing.putIfAbsent(failure.key, List.copyOf(calls));
    return failure == null || failure.invariant == null;
  }

  /** No invariant is tested inside a loop, so either of its two calls may be the cause. */
  private boolean hasTwoSuspects(Term call, Failure failure) {
    return keeps && failure != null && call.kind == Term.Kind.LOOP;
  }

  /** Returns null unless the latest call may have failed. */
  private Failure failureOf(List<Term> calls, Run run) {
    Term call = calls.get(calls.size() - 1);
    Value outcome = run.outcomes.get(run.outcomes.size() - 1);
    if (outcome == Run.VOID || outcome == Run.ENDLESS && (!Probes.isExhausted() || Loops.areLarge(calls))) return null;
    Term broken = keeps && outcome != Run.ENDLESS ? brokenInvariant(calls, run) : null;
    if (broken != null) return new Failure(broken.name + " " + call.name + " " + isNear(broken.operands.get(0), calls), broken);
    if (outcome.kind == Run.THROWN && (outcome == Run.ENDLESS || wish.iterators.has(call) || !wish.names.contains(siteOf(run.thrown)))) {
      String key = new Trial(run.thrown).key();
      if (key == null && !call.value.text.isEmpty() && run.thrown instanceof ClassCastException) key = call.name;
      if (key != null && !examined.contains(key)) return new Failure(key, null);
    }
    Term invariant = keeps || outcome == Run.ENDLESS ? null : brokenInvariant(calls, run);
    return invariant == null ? null : new Failure(invariant.name, invariant);
  }

  private static String siteOf(Throwable thrown) {
    for (StackTraceElement frame : thrown.getStackTrace())
      if (Fuzzer.PROGRAM.equals(frame.getClassLoaderName())) return thrown.getClass().getName() + " " + frame.getClassName() + " " + frame.getLineNumber();
    return "";
  }

  /** The object is the latest call's receiver or result. */
  private boolean isNear(Term holder, List<Term> calls) {
    Term last = calls.get(calls.size() - 1), first = last.body().get(0);
    return holder.number() == last.number() && keepsResultOf(last) || first.callable.hasReceiver() && first.operands.get(0).number() == holder.number();
  }

  /** Returns the call of an invariant that is false of a tested object, or null. The near objects come first. */
  private Term brokenInvariant(List<Term> calls, Run run) {
    List<Term> holders = new ArrayList<>(calls);
    holders.removeIf(holder -> !keeps && holder != calls.get(0) && !isNear(holder, calls));
    if (keeps) holders.sort(Comparator.comparing(holder -> !isNear(holder, calls)));
    for (String name : wish.invariants)
      for (Term holder : holders) {
        Object o = run.results.get(holder.number());
        Method m = o == null ? null : run.version.invariant(name);
        Class<?> type = m == null ? null : Modifier.isStatic(m.getModifiers()) ? m.getParameterTypes()[0] : m.getDeclaringClass();
        if (type == null || !type.isInstance(o) || !Members.isOfProgram(holder.callable.result.raw) || !isFalse(m, o, keeps && !run.isLong && !run.hasLongCall)) continue;
        Term call = new Term(Term.Kind.CALL, name, Value.of('I', -1), List.of(holder.result()));
        call.callable = new Members.Callable(new Typed(m.getDeclaringClass(), List.of()), m, Integer.class);
        return call;
      }
    return null;
  }

  /** An invariant that runs out of fuel or stack says nothing, unless it does so on a small structure with much more fuel too. */
  private static boolean isFalse(Method invariant, Object o, boolean mustEnd) {
    Answer first = answer(invariant, o, Trial.FUEL);
    return first == Answer.FALSE || first == Answer.NONE && mustEnd && answer(invariant, o, Trial.LONG_FUEL / PART_OF_LONG_FUEL) != Answer.TRUE;
  }

  private static Answer answer(Method invariant, Object o, long fuel) {
    Answer[] answer = {Answer.TRUE};
    Probes.runAside(fuel, () -> {
      long before = Probes.spent;
      try {
        Object result = Modifier.isStatic(invariant.getModifiers()) ? invariant.invoke(null, o) : invariant.invoke(o);
        if (Boolean.FALSE.equals(result)) answer[0] = Answer.FALSE;
      } catch (InvocationTargetException e) {
        if (e.getCause() instanceof RuntimeException || e.getCause() instanceof AssertionError) answer[0] = Answer.FALSE;
        if (e.getCause() instanceof StackOverflowError) answer[0] = Answer.NONE;
      } catch (IllegalAccessException e) {
        answer[0] = Answer.TRUE;
      }
      if (!Probes.STACKS.isEmpty()) answer[0] = Answer.NONE;
      Version.work += WORK_OF_INVARIANT + Math.min(Probes.spent - before, Trial.FUEL) / PROBES_OF_WORK;
    });
    return answer[0];
  }

  private int needed(List<Term> walk, Run run, String key) {
    IteratorStates careful = new IteratorStates(wish.iterators);
    for (int n = 1; n <= walk.size(); n++) {
      Term call = walk.get(n - 1);
      if (!careful.allow(call)) return 0;
      Value outcome = run.step(call);
      careful.noteAlone(call, run);
      Failure failure = failureOf(walk.subList(0, n), run);
      if (hasTwoSuspects(call, failure) || wish.excluded.contains(call.name) && (failure != null || run.thrown != null)) return 0;
      if (failure != null && failure.key.equals(key)) return n;
      if (Run.isLast(outcome) || failure != null && failure.invariant != null) return 0;
    }
    return 0;
  }

  @Override
  boolean end(List<Term> calls, Run run) {
    failing.forEach((key, walk) -> {
      List<Term> least = Shrinking.least(walk, shorter -> needed(shorter, version.begin(), key));
      if (least != null) confirm(least, key);
      else noteStaticState(walk);
      examined.add(key);
    });
    failing.clear();
    return true;
  }

  private void confirm(List<Term> walk, String key) {
    Run alone = version.fresh().begin();
    alone.fuel = Trial.LONG_FUEL;
    if (needed(walk, alone, key) != walk.size()) return;
    if (!wish.invariants.contains(key.split(" ")[0])) {
      keep(walk, alone, walk.size() - 1, Set.of(), new Trial(alone.thrown));
      return;
    }
    List<Term> all = new ArrayList<>(walk);
    all.add(brokenInvariant(walk, alone));
    if (keeps) alone.outcomes.add(Value.of('Z', 0));
    if (!all.contains(null)) keep(all, alone, walk.size() - 1, Set.of(key), null);
  }
}
