// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;

/**
 * Begins a walk with two instances that have grown apart, and a call that combines them, such as a union. Other walks grow one
 * instance, so their second operands are small, or versions of the first.
 */
final class Combination {
  private static final int FEWEST_CALLS = 6, MOST_CALLS = 20, KEYS = 100, TRIES = 4;

  private final Walk walk;
  private final Operands operands;
  private final Members members;
  private final Domain domain;
  private final Typed subject;

  Combination(Walk walk, Operands operands, Members members, Domain domain, Typed subject) {
    this.walk = walk;
    this.operands = operands;
    this.members = members;
    this.domain = domain;
    this.subject = subject;
  }

  /** Returns the members that take two instances, one of which may be the receiver. */
  static List<Members.Callable> combining(Members members, Typed subject) {
    List<Members.Callable> all = new ArrayList<>(members.on(subject, subject.raw));
    all.addAll(members.staticsOf(subject));
    all.removeIf(c -> positionsOfInstances(c, members, subject).size() < 2);
    return all;
  }

  private static List<Integer> positionsOfInstances(Members.Callable c, Members members, Typed subject) {
    List<Integer> all = new ArrayList<>(c.hasReceiver() ? List.of(0) : List.of());
    for (int n = 0; n < c.parameters.size(); n++) {
      Typed type = c.parameters.get(n);
      if (!type.raw.isAssignableFrom(members.key) && subject.fits(type, members.key)) all.add(c.hasReceiver() ? n + 1 : n);
    }
    return all;
  }

  /** Each instance grows by a loop of about this size, or by single calls with scattered keys if it is 0. */
  void make(int size) {
    Term first = instance();
    List<Members.Callable> growing = new ArrayList<>(members.on(subject, subject.raw));
    growing.removeIf(c -> !c.writes || c.member instanceof Field || c.parameters.isEmpty() || !operands.takesOnlyValues(c));
    if (first == null || growing.isEmpty()) return;
    Members.Callable grows = domain.pick(growing), combines = domain.pick(combining(members, subject));
    first = grown(first, grows, size, 0);
    Term second = first == null ? null : instance();
    second = second == null ? null : grown(second, grows, size, domain.below(2) == 0 ? size : size / 2);
    Term call = second == null ? null : operands.call(combines, combines.hasReceiver() ? first : null, 1);
    if (call == null) return;
    List<Term> given = new ArrayList<>(call.operands);
    List<Integer> positions = positionsOfInstances(combines, members, subject);
    given.set(positions.get(0), first);
    given.set(positions.get(1), second);
    walk.make(call.with(given));
  }

  /** Returns null, here and below, if a call fails. */
  private Term instance() {
    List<Members.Callable> producers = new ArrayList<>(members.producers(subject));
    producers.removeIf(Members.Callable::hasReceiver);
    for (int n = 0; n < TRIES && !producers.isEmpty(); n++) {
      Term call = operands.call(domain.pick(producers), null, 1);
      if (walk.make(call) && walk.hasResult()) return call.result();
    }
    return null;
  }

  private Term grown(Term instance, Members.Callable c, int size, int firstKey) {
    Term latest = instance;
    for (int n = size > 0 ? 1 : FEWEST_CALLS + domain.below(MOST_CALLS - FEWEST_CALLS); n > 0; n--) {
      Term call = operands.call(c, latest, 1);
      if (call != null) call = size > 0 ? Loops.counting(call, domain, firstKey).asLoop(size) : withScatteredKeys(call);
      if (!walk.make(call) || c.isPersistent && !walk.hasResult()) return null;
      if (c.isPersistent) latest = call.result();
    }
    return latest;
  }

  private Term withScatteredKeys(Term call) {
    List<Term> all = new ArrayList<>(call.operands);
    Term key = all.get(1);
    int number = domain.below(KEYS);
    if (key.kind == Term.Kind.LITERAL) all.set(1, Term.literal(key.value.kind == 'L' ? Value.of(String.valueOf(number)) : Value.of(key.value.kind, number)));
    return call.with(all);
  }
}
