// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Shortens a walk that shows something: by deleting calls, and then by simpler operands. */
final class Shrinking {
  private static final long MOST_WORK = 400_000;

  /** Returns how many of the first calls of a walk show it; 0 if they do not. */
  interface Judge {
    int needed(List<Term> walk);
  }

  private final Judge judge;
  private final long end = Version.work + MOST_WORK;
  private List<Term> best;

  private Shrinking(Judge judge) {
    this.judge = judge;
  }

  /** Returns null if the walk does not show it again. */
  static List<Term> least(List<Term> walk, Judge judge) {
    Shrinking search = new Shrinking(judge);
    if (!search.take(walk)) return null;
    for (int before = Integer.MAX_VALUE; search.best.size() < before; ) {
      before = search.best.size();
      search.deleteCalls();
      search.joinLoops();
      search.simplifyOperands();
    }
    search.renumberKeys();
    return search.best;
  }

  private boolean take(List<Term> walk) {
    int needed = Version.work > end || walk.isEmpty() ? 0 : judge.needed(walk);
    if (needed > 0) best = List.copyOf(walk.subList(0, needed));
    return needed > 0;
  }

  private void deleteCalls() {
    for (int size = Integer.highestOneBit(best.size()); size > 0; size /= 2)
      for (int from = best.size() - 1 - size; from >= 0; from = Math.min(from, best.size() - 1) - (size > 2 ? size : 1))
        take(without(from, from + size));
    // The receiver may stand in for a result of its own type.
    for (Term call : best)
      if (call.isCall() && call.callable.hasReceiver() && call.callable.result.raw == call.callable.owner.raw)
        take(Term.replaced(best, t -> t.kind == Term.Kind.RESULT && t.number() == call.number(), call.operands.get(0)));
  }

  /** A loop may make the other calls of its member too. */
  private void joinLoops() {
    for (int loop = 0; loop < best.size(); loop++)
      for (int other = 0; loop < best.size() && other < best.size() - 1; other++) {
        Term into = best.get(loop), call = best.get(other);
        if (other == loop || !into.isLoop() || !into.isCall() || !call.isCall() || !call.name.equals(into.name)) continue;
        List<Term> joined = new ArrayList<>(best);
        joined.set(loop, into.repeated(into.times + call.times));
        joined.remove(other);
        if (take(Term.replaced(joined, t -> t.kind == Term.Kind.RESULT && t.number() == call.number(), call.operands.get(0)))) return;
      }
  }

  /** The calls that use a deleted result go too. */
  private List<Term> without(int from, int to) {
    List<Term> rest = new ArrayList<>();
    Set<Integer> gone = new HashSet<>();
    for (int n = 0; n < best.size(); n++) {
      if (n >= from && n < to || usesAny(best.get(n), gone)) gone.add(best.get(n).number());
      else rest.add(best.get(n));
    }
    return rest;
  }

  private static boolean usesAny(Term term, Set<Integer> results) {
    for (Term operand : term.operands)
      if (usesAny(operand, results)) return true;
    return term.kind == Term.Kind.RESULT && results.contains(term.number());
  }

  private void simplifyOperands() {
    for (int at = 0; at < Term.partsOf(best).size(); at++) {
      Term old = Term.partsOf(best).get(at);
      for (Term simpler : simpler(old))
        if (take(Term.replaced(best, t -> t == old, simpler))) {
          at--;
          break;
        }
    }
  }

  private static List<Term> simpler(Term term) {
    List<Term> all = new ArrayList<>();
    int width = term.name.endsWith("/TreeMap;") ? 2 : 1;
    for (int n = 0; term.kind == Term.Kind.CONTAINER && n < term.operands.size(); n += width) {
      List<Term> rest = new ArrayList<>(term.operands);
      rest.subList(n, n + width).clear();
      all.add(term.with(rest));
    }
    if (term.kind == Term.Kind.LOOP) all.addAll(term.body());
    if (term.kind == Term.Kind.INDEX) all.add(Term.literal(term.at(1)));
    if (term.kind == Term.Kind.RANGE) all.add(new Term(Term.Kind.CONTAINER, term.name, Observation.NOTHING, List.of()));
    // An index needs a loop around it.
    int least = term.kind == Term.Kind.LOOP || term.has(Term.Kind.INDEX) ? 2 : 1;
    if (term.times > least) all.add(term.kind == Term.Kind.CHAIN && least == 1 ? term.as(Term.Kind.CALL, term.value).repeated(1) : term.repeated(least));
    for (int fewer = term.times / 2; fewer > 0; fewer = fewer > 1 ? Math.max(1, fewer / 4) : 0)
      if (term.times - fewer > least) all.add(term.repeated(term.times - fewer));
    if (term.kind == Term.Kind.NULL && term.name.endsWith("/String;")) all.add(Term.literal(Value.of("z")));
    if (term.kind == Term.Kind.NULL && term.name.endsWith("/Integer;")) all.add(Term.literal(Value.of('I', 1)));
    return all;
  }

  /** Equal keys change together and different ones stay apart, since a test tells less with equal values. */
  private void renumberKeys() {
    Set<Long> keys = new TreeSet<>();
    for (Term t : Term.partsOf(best))
      if (t.kind == Term.Kind.LITERAL && t.value.kind == 'I' && t.value.bits > 0) keys.add(t.value.bits);
    long next = 1;
    for (long key : keys) {
      Predicate<Term> isKey = t -> t.kind == Term.Kind.LITERAL && t.value.kind == 'I' && t.value.bits == key;
      next = 1 + (key > next && take(Term.replaced(best, isKey, Term.literal(Value.of('I', next)))) ? next : key);
    }
  }
}
