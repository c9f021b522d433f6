// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows the iterators of one walk through the table of callers/iterator_table.hpp. It has no rule of its own about their methods. */
final class IteratorStates {
  private static final int NOT_ALLOWED = -1, ENDS = 3;

  static final class Table {
    private final Map<String, Integer> kinds = new HashMap<>();
    /** The members that may only replace an element. */
    final Set<String> replacing = new HashSet<>();
    private final Set<String> types = new HashSet<>();
    private final Set<Integer> ending = new HashSet<>();
    private final List<int[]> rows = new ArrayList<>();

    void addMember(String member, int kind, boolean endsOthers) {
      kinds.put(member, kind);
      types.add(member.substring(0, member.indexOf('.')).replace('/', '.'));
      if (endsOthers) ending.add(kind);
    }

    /** The call is on an iterator. */
    boolean has(Term call) {
      return call.callable.hasReceiver() && kinds.containsKey(call.name);
    }

    void addRow(List<String> states) {
      int[] row = new int[states.size()];
      for (int n = 0; n < row.length; n++) row[n] = Integer.parseInt(states.get(n));
      rows.add(row);
    }
  }

  private final Table table;
  /** By the number of the call that has returned the iterator. */
  private final Map<Integer, Integer> states = new HashMap<>();
  private final Set<Integer> ended = new HashSet<>();
  private long heap;

  IteratorStates(Table table) {
    this.table = table;
  }

  /** Returns null unless the call is on an iterator. */
  private Integer kindOf(Term call) {
    return call.callable.hasReceiver() ? table.kinds.get(call.name) : null;
  }

  boolean allow(Term call) {
    for (Term operand : call.operands)
      if (operand.kind == Term.Kind.RESULT && ended.contains(operand.number())) return false;
    Integer kind = kindOf(call);
    if (kind == null) return true;
    if (call.isLoop()) return false;
    Integer state = states.get(call.operands.get(0).number());
    return state != null && table.rows.get(state)[ENDS * kind] != NOT_ALLOWED;
  }

  /** The run has just made the call, which was allowed. */
  void note(Term call, Run run) {
    Integer kind = kindOf(call);
    if (kind != null) {
      int on = call.operands.get(0).number(), end = Boolean.TRUE.equals(run.result) ? 0 : run.thrown == null ? 1 : 2;
      int state = table.rows.get(states.remove(on))[ENDS * kind + end];
      if (table.ending.contains(kind)) endAll();
      states.put(on, state);
    }
    if (run.result != null && table.types.contains(call.callable.result.raw.getName())) states.put(call.number(), 0);
  }

  /** The same for a walk that goes back to other objects, whose writes end the use of all iterators. */
  void noteWithWrites(Term call, Run run) {
    if (kindOf(call) == null && !states.isEmpty() && (run.isLong || run.state() != heap)) endAll();
    note(call, run);
    if (!states.isEmpty()) heap = run.state();
  }

  /** The same for a walk that uses an iterator only until it calls any other object. */
  void noteAlone(Term call, Run run) {
    Integer on = kindOf(call) == null ? null : call.operands.get(0).number(), state = states.remove(on);
    endAll();
    if (state != null) states.put(on, state);
    note(call, run);
  }

  private void endAll() {
    ended.addAll(states.keySet());
    states.clear();
  }
}
