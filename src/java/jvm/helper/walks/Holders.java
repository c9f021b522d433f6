// SPDX-License-Identifier: Apache-2.0
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Follows who holds each object of one walk, so that its arguments keep the rule of callers/arguments.hpp. The caller gives a new
 * object away once. A result goes back only to its own instance, while that still has it or has had no further call.
 */
final class Holders {
  private static final int CALLER = Integer.MIN_VALUE;

  private static final class Use {
    int holder;
    Class<?> type;
    /** The holder has had no call since it returned the object. */
    boolean isFresh;
    /** The holder has referred to it, so it is stale once that ends. */
    boolean wasKept;
    /** It is an element of a list that an instance has returned. */
    boolean isOffered;
  }

  private final Class<?> subject;
  /** The members that may get the handle of another instance. */
  private final Set<String> moving;
  /** A further instance may serve as an argument, or as the source of one. Otherwise it would only take calls from the first. */
  private final boolean needsFurtherInstances;
  /** The members that were seen to keep a new object. A second insertion of a node would break any structure. */
  private final Set<String> storing;
  /** By the number of the call that has returned the object. */
  private final Map<Integer, Use> uses = new HashMap<>();
  private final Run run;
  /** What the receiver of the allowed call refers to; null unless it matters. */
  private Set<Object> before;
  /** A result has gone back as an argument, which may have closed a cycle. */
  boolean hasPassedBack;

  Holders(Walks walks, Run run, Set<String> storing) {
    subject = walks.subject;
    moving = walks.wish.names;
    needsFurtherInstances = !moving.isEmpty() || takesInstances(walks.wish.members.get(subject.getName().replace('.', '/')));
    this.storing = storing;
    this.run = run;
  }

  private boolean takesInstances(Set<String> members) {
    Set<String> types = new HashSet<>();
    for (Class<?> c = subject; c != null && Members.isOfProgram(c); c = c.getSuperclass()) {
      types.add(c.descriptorString());
      for (Class<?> above : c.getInterfaces())
        if (Members.isOfProgram(above)) types.add(above.descriptorString());
    }
    for (String member : members)
      for (String type : types)
        if (member.contains(type) && member.indexOf(type) < member.indexOf(')')) return true;
    return false;
  }

  boolean isOfCaller(Term result) {
    return uses.containsKey(result.number()) && uses.get(result.number()).holder == CALLER;
  }

  /** Instances and views get calls. The methods of a node could break its structure. */
  boolean mayCall(Term result) {
    Use use = uses.get(result.number());
    return use != null && (use.holder == CALLER || use.isFresh) && (use.type == subject || !Members.isOfProgram(use.type));
  }

  /** The receiver is null unless the member is called on an earlier result. */
  boolean mayPass(Term result, String member, Term receiver) {
    Use use = uses.get(result.number());
    if (use == null || receiver != null && isAbove(result.number(), receiver.number())) return false;
    if (use.holder == CALLER) return true;
    if (receiver == null || instanceAt(use.holder) != instanceAt(receiver.number()) && !moving.contains(member)) return false;
    if (use.isOffered && use.isFresh) return true;
    if (isView(use.type)) return false;
    return use.wasKept ? !storing.contains(member) && reachedFrom(use.holder).contains(run.results.get(result.number())) : use.isFresh;
  }

  boolean allow(Term call) {
    Term receiver = receiverOf(call);
    if (receiver != null && !mayCall(receiver)) return false;
    boolean isInstance = receiver == null && call.callable.result.raw == subject;
    if (isInstance && !needsFurtherInstances && uses.values().stream().anyMatch(use -> use.type == subject)) return false;
    Set<Integer> passed = new HashSet<>();
    boolean hasNewObject = false;
    for (Term t : argumentsOf(call)) {
      if (t.kind == Term.Kind.RESULT && (call.isLoop() || !passed.add(t.number()) || !mayPass(t, call.name, receiver))) return false;
      hasNewObject |= t.kind == Term.Kind.RESULT ? isOfCaller(t) : t.isCall() && Members.isOfProgram(t.callable.result.raw);
    }
    boolean matters = hasNewObject && !storing.contains(call.name) || !isView(call.callable.result.raw);
    before = receiver != null && matters ? reachedFrom(receiver.number()) : null;
    return true;
  }

  /** The run has just made the call, which was the last to be allowed, and it has returned. */
  void note(Term call) {
    Term receiver = receiverOf(call);
    int on = receiver == null ? CALLER : receiver.number();
    Set<Object> after = before == null ? Set.of() : reachedFrom(on);
    uses.forEach((number, use) -> use.isFresh &= number == on || !isAbove(on, number));
    boolean passesBack = false;
    for (Term t : argumentsOf(call)) {
      if (t.kind != Term.Kind.RESULT) continue;
      Use use = uses.get(t.number());
      passesBack |= use.holder != CALLER;
      use.wasKept |= use.holder == CALLER;
      use.holder = receiver == null ? call.number() : on;
      use.isFresh = false;
    }
    hasPassedBack |= passesBack;
    if (before != null && !passesBack && after.size() > before.size()) storing.add(call.name);
    Object result = run.results.get(call.number());
    if (result == null) return;
    Use use = new Use();
    use.holder = on;
    use.type = call.callable.result.raw;
    use.isFresh = true;
    use.wasKept = before != null && (before.contains(result) || after.contains(result));
    use.isOffered = call.name.startsWith("java/util/List.get(");
    uses.put(call.number(), use);
  }

  /** A structure that gets its own view as an argument changes what it reads. */
  private static boolean isView(Class<?> type) {
    return !Members.isOfProgram(type) || Iterable.class.isAssignableFrom(type) || Iterator.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
  }

  private static Term receiverOf(Term call) {
    return call.callable.hasReceiver() && call.operands.get(0).kind == Term.Kind.RESULT ? call.operands.get(0) : null;
  }

  private static List<Term> argumentsOf(Term call) {
    return Term.partsOf(call.operands.subList(receiverOf(call) == null ? 0 : 1, call.operands.size()));
  }

  /** The first object is the second, or has handed it out, or has got it. */
  private boolean isAbove(int holder, int object) {
    for (int at = object; uses.containsKey(at); at = uses.get(at).holder)
      if (at == holder) return true;
    return false;
  }

  /** A list or a view stands for the object that has returned it. */
  private int instanceAt(int holder) {
    Use use = uses.get(holder);
    return use == null || Members.isOfProgram(use.type) ? holder : instanceAt(use.holder);
  }

  private Set<Object> reachedFrom(int holder) {
    return run.reachedFrom(run.results.get(instanceAt(holder)));
  }
}
