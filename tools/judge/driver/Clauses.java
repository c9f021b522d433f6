// SPDX-License-Identifier: Apache-2.0
package driver;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Evaluates the JML clauses of one call. The monitored copy of a program (monitor.py) calls it. */
public final class Clauses {
  /** The call is outside its contract's domain, so nothing is claimed of it. */
  static final class Outside extends Error {
    private static final long serialVersionUID = 1;
  }

  /** Clauses are false. At an exit, the method that returns is responsible; otherwise the outermost one is. */
  static final class Broken extends Error {
    private static final long serialVersionUID = 1;
    final boolean isAtExit;
    final int[] lines;

    Broken(String kind, boolean isAtExit, List<Integer> lines) {
      super(kind);
      this.isAtExit = isAtExit;
      this.lines = lines.stream().mapToInt(Integer::intValue).toArray();
    }
  }

  private record Clause(int line, String text) {}

  /** An invariant of a constructed object, or of an initialised class if the object is null. */
  private record Invariant(Class<?> owner, Object object, Clause clause) {
    boolean isBroken() {
      return !Condition.parse(clause.text).holds(Condition.fields(owner, object));
    }
  }

  /** The invariants of all objects of the current run. Each call may assume them, and has to keep them. */
  private static final List<Invariant> LIVE = new ArrayList<>();

  private final List<Invariant> established = new ArrayList<>();
  private final Class<?> owner;
  private final Object receiver;
  private final Map<String, Object> parameters = new HashMap<>();
  private final Map<String, Object> old = new HashMap<>();
  private final List<Clause> promised = new ArrayList<>();
  private boolean hasCases;
  private boolean isAdmitted;
  private boolean caseApplies;

  public Clauses(Class<?> owner, Object receiver) {
    this.owner = owner;
    this.receiver = receiver;
    LIVE.removeIf(one -> one.owner.getClassLoader() != owner.getClassLoader());
    if (LIVE.stream().anyMatch(Invariant::isBroken)) throw new Outside();
  }

  /** References are non-null by default. */
  public Clauses parameter(String name, Object value) {
    if (value == null) throw new Outside();
    parameters.put(name, Condition.number(value));
    return this;
  }

  /** The invariant has to hold from the end of this constructor or initializer on. */
  public Clauses establishes(int line, String invariant) {
    established.add(new Invariant(owner, receiver, new Clause(line, invariant)));
    return this;
  }

  /** Begins a specification case. */
  public Clauses requires(String precondition) {
    hasCases = true;
    caseApplies = Condition.parse(precondition).holds(values());
    isAdmitted |= caseApplies;
    return this;
  }

  public Clauses ensures(int line, String postcondition) {
    if (caseApplies) promised.add(new Clause(line, postcondition));
    return this;
  }

  public Clauses enter() {
    values().forEach((name, value) -> old.put(Condition.OLD + name, value));
    if (!hasCases || isAdmitted) return this;
    List<StackTraceElement> frames = Arrays.stream(new Throwable().getStackTrace())
        .filter(one -> Program.owns(one.getClassName()) && !one.getClassName().equals("p.Replay")).toList();
    // A bridge has the name of the method that it calls.
    if (frames.get(frames.size() - 1).getMethodName().equals(frames.get(0).getMethodName())) throw new Outside();
    throw new Broken("precondition", false, List.of(frames.get(1).getLineNumber()));
  }

  public void asserts(int line, String condition, int local) {
    Map<String, Object> values = values();
    values.put("r", Condition.number(local));
    if (!Condition.parse(condition).holds(values)) throw new Broken("assert", false, List.of(line));
  }

  public <T> T exit(T result) {
    Map<String, Object> values = values();
    values.put("\\result", Condition.number(result));
    LIVE.addAll(established);
    List<Integer> lines = Stream.concat(promised.stream().filter(one -> !Condition.parse(one.text).holds(values)),
        LIVE.stream().filter(Invariant::isBroken).map(Invariant::clause)).map(Clause::line).distinct().toList();
    if (!lines.isEmpty()) throw new Broken("postcondition or invariant", true, lines);
    return result;
  }

  private Map<String, Object> values() {
    Map<String, Object> values = Condition.fields(owner, receiver);
    values.putAll(parameters);
    values.putAll(old);
    return values;
  }
}
