// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Draws the calls of one walk while it runs: on an instance of a class, and on the objects that the calls return. */
final class Walk {
  static final int CALLS = 60;
  private static final int CALLS_OF_LONG_WALK = 30, HELD = 4, WATCHED = 12, LONGEST_BURST = 20, STEPS_OF_ITERATION = 16;

  static final class Held {
    Term call;
    Object object;
    List<Members.Callable> members;
  }

  final List<Term> calls = new ArrayList<>();
  /** The first is the instance. */
  final List<Held> held = new ArrayList<>();
  /** If a loop has thrown: the same calls, in which the iteration that throws follows the loop. */
  final List<Term> unrolled = new ArrayList<>();
  private final Walks aim;
  private final Members members;
  private final Domain domain;
  private final Run run;
  private final Loops loops;  // null unless the walk is a long one
  private final Focus focus;
  private final Operands operands;
  private boolean isOver;

  Walk(Walks aim, Members members, Domain domain, Run run, Loops loops) {
    this.aim = aim;
    this.members = members;
    this.domain = domain;
    this.run = run;
    this.loops = loops;
    focus = new Focus(aim.distances(), domain);
    operands = new Operands(this, members, domain, aim.liberty, aim.repeatsAnyCall() ? loops : null);
  }

  /** Makes the first calls of a walk. The size is that of Combination. */
  void combine(Typed subject, int size) {
    new Combination(this, operands, members, domain, subject).make(size);
  }

  /** Makes the given calls, and then drawn ones. */
  void draw(Typed subject, List<Term> given) {
    for (Term t : Term.partsOf(given))
      if (t.isCall()) operands.numbers = Math.max(operands.numbers, t.number() + 1);
    for (Term call : given) make(call);
    List<Members.Callable> statics = members.staticsOf(subject), producers = members.producers(subject);
    int size = loops == null && calls.isEmpty() ? aim.size() : 0, oneIn = focus.prefers(statics) ? 6 : 24;
    for (int tries = 0; tries < 2 * CALLS && !isOver; tries++) {
      Held on = receiver();
      boolean isStatic = on == null || on.members.isEmpty() || domain.below(oneIn) == 0;
      List<Members.Callable> all = !isStatic ? focus.of(on.members) : on == null && tries < HELD && !producers.isEmpty() ? producers : on == null ? statics : focus.of(statics);
      if (all.isEmpty()) continue;
      Members.Callable c = domain.pick(all);
      for (int n = domain.below(3) == 0 ? 0 : 8; n > 0 && !c.writes && !mayHold(c.result.raw); n--) c = domain.pick(all);
      if (isStatic && on != null && on.members.isEmpty() && c.member instanceof Constructor) continue;
      if (size > 0 && c.writes && !isStatic && on == held.get(0) && fills(c, on, size)) size = 0;
      if (loops != null && c.writes && !isStatic && (aim.repeatsAnyCall() || c.isPersistent) && loops.isDue() && repeats(c, on)) continue;
      // Single calls would add and remove about equally often, and leave a structure small.
      int times = c.writes && domain.below(calls.size() < HELD ? 2 : 8) == 0 ? 2 + domain.below(1 + domain.below(LONGEST_BURST)) : 1;
      while (times > 0 && make(typed(operands.call(c, isStatic ? null : on.call.result(), 0)))) times--;
      if (aim.liberty == Liberty.ITERATION && !isStatic && run.result instanceof Iterator && !held.isEmpty()) iterate(on, held.get(held.size() - 1));
      operands.observe();
    }
  }

  /** Prefers the instance and the latest result. Returns null if no object may get a call. */
  private Held receiver() {
    List<Held> all = new ArrayList<>(held);
    all.removeIf(one -> !aim.mayCall(one.call.result()));
    if (all.isEmpty()) return null;
    Held latest = all.get(all.size() - 1);
    if (aim.staysWithIterators() && latest.object instanceof Iterator && domain.below(4) > 0) return latest;
    return domain.below(2) == 0 ? all.get(0) : domain.below(2) == 0 ? latest : domain.pick(all);
  }

  boolean mayPass(Held one, String member, Term receiver) {
    return aim.mayPass(one.call.result(), member, receiver);
  }

  /** Uses a new iterator, and replaces elements of its source meanwhile. Any other call on the source would end its use. */
  private void iterate(Held source, Held iterator) {
    List<Members.Callable> replacing = new ArrayList<>(source.members);
    replacing.removeIf(c -> !aim.wish.iterators.replacing.contains(c.name));
    for (int n = 0; n < STEPS_OF_ITERATION && !replacing.isEmpty() && !iterator.members.isEmpty(); n++) {
      Held on = domain.below(4) == 0 ? source : iterator;
      make(operands.call(domain.pick(on == source ? replacing : on.members), on.call.result(), 0));
    }
  }

  /** Returns whether it has tried the loop. */
  private boolean fills(Members.Callable c, Held on, int size) {
    Term call = operands.call(c, on.call.result(), 0);
    if (call == null || !call.operands.stream().skip(1).allMatch(t -> t.kind == Term.Kind.LITERAL)) return false;
    make(call.repeated(size));
    return true;
  }

  /** Repeats the call, alone or in turn with another one. Returns whether that has returned. */
  private boolean repeats(Members.Callable c, Held on) {
    Members.Callable other = c.isPersistent || domain.below(2) == 0 ? c : writerAmong(focus.of(on.members));
    if (c.member instanceof Field || other.member instanceof Field) return false;
    Term first = operands.call(c, on.call.result(), 1), second = other == c ? null : operands.call(other, on.call.result(), 1);
    return first != null && make(loops.of(first, second));
  }

  /** Prefers a member that changes its receiver and hands out nothing. */
  Members.Callable writerAmong(List<Members.Callable> all) {
    Members.Callable c = domain.pick(all);
    for (int n = 8; n > 0 && (!c.writes || n > 4 && mayHold(c.result.raw)); n--) c = domain.pick(all);
    return c;
  }

  /** A careful caller uses type arguments, so its compiler casts a generic array. */
  private Term typed(Term call) {
    if (call == null || !aim.wish.isCareful || !call.callable.result.raw.isArray() || WalkSource.erasedResult(call) == call.callable.result.raw) return call;
    return call.as(call.kind, new Value('I', call.number(), call.callable.result.raw.descriptorString()));
  }

  boolean isLong() {
    return run.isLong;
  }

  boolean observesArguments() {
    return aim.observesArguments();
  }

  /** The string of any other object may differ from run to run. */
  boolean holdsOnlyValues(Term holder) {
    Object container = run.results.get(holder.number());
    Class<?> leaf = container.getClass();
    while (leaf.isArray()) leaf = leaf.getComponentType();
    return leaf.isPrimitive() || Contents.of(container, CALLS).isFlat();
  }

  boolean hasResult() {
    return run.result != null;
  }

  /** The latest call has returned a list or null. */
  int sizeOfResult() {
    int[] size = {0};
    if (run.result instanceof List<?> list) Probes.runAside(() -> size[0] = list.size());
    return size[0];
  }

  /** Runs the call unless the aim refuses it. Returns whether it has returned. */
  boolean make(Term call) {
    if (isOver || call == null || !aim.admitsAll(call)) return false;
    Members.Callable c = call.callable;
    boolean isWatched = !c.writes && !call.isLoop() && c.watched++ < WATCHED && !(c.member instanceof Constructor);
    long before = isWatched ? run.state() : 0;
    int earlier = calls.size();
    calls.add(call);
    Value outcome = run.step(call);
    Object result = run.result;
    isOver = !aim.made(calls, run) || Run.isLast(outcome) || calls.size() >= (loops == null ? CALLS : CALLS_OF_LONG_WALK);
    int iterations = call.isLoop() ? aim.iterationsOf(run) : 0;
    if (loops != null && iterations > 1 && iterations < call.times) {
      unrolled.addAll(calls.subList(0, earlier));
      unrolled.addAll(Loops.upTo(call, iterations, operands.numbers));
    }
    if (isWatched && !isOver) c.writes = c.result.raw == void.class || run.state() != before;
    if (c.hasReceiver() && !isOver) operands.note(result);
    if (result != null && mayHold(c.result.raw) && isFollowed(result) && aim.keepsResultOf(call)) hold(call, result);
    return outcome.kind != Run.THROWN;
  }

  private static boolean mayHold(Class<?> type) {
    return Members.isOfProgram(type) ? !type.isEnum() : type == Iterable.class || type.isInterface() && type.getPackageName().equals("java.util");
  }

  /** The skeletons of the JDK run the program's code. Its other objects may have an order or a class that is not compared. */
  private boolean isFollowed(Object o) {
    if (o instanceof Iterator && aim.liberty == Liberty.ITERATION && Contents.isOrderedIterator(o)) return true;
    return !(o instanceof Throwable) && (Members.isOfProgram(o.getClass()) || o.getClass().getName().startsWith("java.util.Abstract"));
  }

  /** A chain of powers would stay inside the JDK, where no fuel ends it. */
  private static boolean hasBigNumber(Object o) {
    return Fingerprint.FIELDS.get(o.getClass()).stream().anyMatch(f -> f.getType().getPackageName().equals("java.math"));
  }

  private void hold(Term call, Object object) {
    for (Held other : held)
      if (other.object == object) return;
    Members.Callable c = call.callable;
    if (!members.has(c.result.raw)) return;
    Held one = new Held();
    one.call = call;
    one.object = object;
    one.members = members.on(c.result, object.getClass());
    if (!c.isPersistent && c.hasReceiver() && Members.isOfProgram(c.owner.raw) && c.result.toString().equals(c.owner.toString()) && !hasBigNumber(object))
      aim.hasPersistentCall = c.isPersistent = true;
    // A persistent structure goes on as the result.
    boolean replaces = !held.isEmpty() && c.hasReceiver() && held.get(0).call.callable.result.raw == c.result.raw && (call.kind == Term.Kind.CHAIN || domain.below(3) > 0);
    if (held.size() == HELD) held.remove(1 + domain.below(HELD - 1));
    held.add(replaces ? 0 : held.size(), one);
  }
}
