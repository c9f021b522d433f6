// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Tries the members of a structure in the state in which the `remove` of its iterator has thrown (callers/writers.hpp). */
final class RefusingMembers {
  private RefusingMembers() {}

  /** Returns those that throw the same IllegalStateException in place of the last call. Each gets a run of its own. */
  static Set<String> of(List<Term> walk, Throwable thrown, Walks walks) {
    Set<String> all = new TreeSet<>();
    Term source = sourceOfIterator(walk);
    if (!(thrown instanceof IllegalStateException) || source == null) return all;
    all.addAll(walks.wish.members.getOrDefault(source.name.substring(0, source.name.indexOf('.')), Set.of()));
    all.removeIf(name -> !refuses(name, walk, thrown, walks.version.begin().all(walk.subList(0, walk.size() - 1))));
    return all;
  }

  /** Calls the member in this run, whose state it may change unless it refuses. */
  static boolean refuses(String member, List<Term> walk, Throwable thrown, Run run) {
    Term source = sourceOfIterator(walk);
    if (source == null || !(run.version.member(member) instanceof Method method) || Modifier.isStatic(method.getModifiers())) return false;
    List<Term> operands = new ArrayList<>(List.of(source.operands.get(0)));
    for (Class<?> type : method.getParameterTypes()) operands.add(usual(type));
    run.step(new Term(Term.Kind.CALL, member, Value.of('I', -1), operands));
    return run.thrown != null && run.thrown.getClass().getName().equals(thrown.getClass().getName());
  }

  /** Returns the call on the structure that has returned the receiver of the last call; null unless that is a `remove`. */
  private static Term sourceOfIterator(List<Term> walk) {
    Term last = walk.get(walk.size() - 1);
    if (!last.name.contains(".remove()") || last.operands.isEmpty()) return null;
    for (Term call : walk)
      if (call.number() == last.operands.get(0).number() && call.callable.hasReceiver()) return call;
    return null;
  }

  /** A member may test its arguments before its state, so they are 1 or "a" where the type allows that. */
  private static Term usual(Class<?> type) {
    if (type.isPrimitive()) return Term.literal(Value.of(type.descriptorString().charAt(0), 1));
    if (type.isAssignableFrom(Integer.class)) return Term.literal(Value.of('I', 1));
    return type.isAssignableFrom(String.class) ? Term.literal(Value.of("a")) : Term.of(Term.Kind.NULL, type, List.of());
  }
}
