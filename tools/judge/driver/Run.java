// SPDX-License-Identifier: Apache-2.0
package driver;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Executes one call sequence in a fresh class loader, and records its failures and the facts that it breaks. */
final class Run {
  final List<Step> steps = new ArrayList<>();
  /** Each event is a line of the driver's protocol, with the number of steps that led to it. */
  final Map<String, Integer> events = new LinkedHashMap<>();
  int calls;

  private final Program program;
  private final List<Fact> facts;
  private final ClassLoader loader;
  private final Map<Step, Object> results = new LinkedHashMap<>();
  private final Map<Fact, List<Object>> snapshots = new HashMap<>();
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(printed);
  private final PrintStream err = new PrintStream(errors);
  private Throwable lastThrown;
  private boolean hasUnfinishedObjects;
  private boolean isOver;

  Run(Program program, List<Fact> facts) {
    this.program = program;
    this.facts = facts;
    this.loader = program.load();
  }

  boolean isOver() {
    return isOver;
  }

  Object valueOf(Step step) {
    return results.get(step);
  }

  /** Returns this run's copy of a class. */
  Class<?> load(Class<?> type) throws ClassNotFoundException {
    return type.getClassLoader() == null ? type : Class.forName(type.getName(), false, loader);
  }

  Field load(Field field) throws ReflectiveOperationException {
    Field found = load(field.getDeclaringClass()).getDeclaredField(field.getName());
    found.setAccessible(true);
    return found;
  }

  Object invoke(Executable member, Object[] inputs) throws ReflectiveOperationException {
    Class<?> owner = load(member.getDeclaringClass());
    Class<?>[] types = member.getParameterTypes();
    for (int i = 0; i < types.length; i++) types[i] = load(types[i]);
    Object[] arguments = Arrays.copyOfRange(inputs, inputs.length - types.length, inputs.length);
    if (!Arrays.stream(arguments).allMatch(one -> Values.isUsual(one, 4))) throw new IllegalArgumentException();
    Executable found = member instanceof Method ? resolve(owner, member.getName(), types) : owner.getDeclaredConstructor(types);
    boolean isWithdrawn = Modifier.isPublic(member.getModifiers()) && !Modifier.isPublic(found.getModifiers());
    if (isWithdrawn || Modifier.isPrivate(found.getModifiers())) throw new IllegalAccessException();
    found.setAccessible(true);
    calls++;
    if (found instanceof Constructor<?> constructor) return constructor.newInstance(arguments);
    return ((Method) found).invoke(Catalog.needsReceiver(member) ? inputs[0] : null, arguments);
  }

  /** Another version of the class may inherit the method. */
  private static Method resolve(Class<?> owner, String name, Class<?>[] types) throws NoSuchMethodException {
    try {
      return owner.getDeclaredMethod(name, types);
    } catch (NoSuchMethodException e) {
      if (owner.getSuperclass() == null) throw e;
      return resolve(owner.getSuperclass(), name, types);
    }
  }

  /** Executes the step, and returns its outcome, the output and the state of all results. Returns nothing if it is left out. */
  List<String> observe(Step step) {
    int known = steps.size();
    boolean returns = execute(step);
    if (steps.size() == known) return List.of();
    List<String> all = new ArrayList<>(
        List.of(returns ? "returns" : "throws " + lastThrown.getClass().getName(), "out: " + printed, "err: " + errors));
    all.addAll(Snapshot.of(results.values()));
    return all;
  }

  /** Tells whether the step has a result. A step is left out if its inputs or its member do not exist in this run. */
  boolean execute(Step step) {
    if (isOver || !step.inputs().stream().allMatch(results::containsKey)) return false;
    System.setOut(out);
    System.setErr(err);
    try {
      results.put(step, step.action().apply(this, step.inputs().stream().map(results::get).toArray()));
      steps.add(step);
    } catch (InvocationTargetException e) {
      steps.add(step);
      record(step, e.getCause());
    } catch (Error e) {
      // Reflection does not wrap the failure of a class initialiser.
      steps.add(step);
      record(step, e);
    } catch (ReflectiveOperationException | RuntimeException e) {
      return false;
    }
    boolean mayWrite = step.callee() != null || step.type().raw() == void.class || Program.owns(step.type().raw());
    if (mayWrite && !isOver && !facts.isEmpty()) checkFacts();
    return results.containsKey(step);
  }

  private void event(Object... fields) {
    events.putIfAbsent(Arrays.stream(fields).map(String::valueOf).collect(Collectors.joining("\t")), steps.size());
  }

  private static List<StackTraceElement> framesOf(Throwable thrown) {
    return Arrays.stream(thrown.getStackTrace()).filter(one -> Program.owns(one.getClassName())).toList();
  }

  private void record(Step step, Throwable thrown) {
    lastThrown = thrown;
    if (thrown instanceof Clauses.Outside || thrown instanceof VirtualMachineError) {
      // heapsum trusts that nobody goes on after these. A refused outermost call has changed nothing.
      isOver = thrown instanceof VirtualMachineError
          || framesOf(thrown).stream().map(StackTraceElement::getMethodName).distinct().count() > 1;
      return;
    }
    List<StackTraceElement> frames = framesOf(thrown);
    hasUnfinishedObjects |= thrown instanceof LinkageError || frames.stream().anyMatch(one -> one.getMethodName().equals("<init>"));
    if (thrown instanceof Clauses.Broken broken) {
      isOver = true;
      StackTraceElement entry = frames.get(broken.isAtExit ? 0 : frames.size() - 1);
      String lines = Arrays.stream(broken.lines).mapToObj(Integer::toString).collect(Collectors.joining(","));
      failure(entry.getClassName(), entry.getMethodName(), broken.getMessage(), "clause", lines);
      return;
    }
    String name = thrown.getClass().getName();
    if (frames.isEmpty() || frames.get(frames.size() - 1).getMethodName().equals("<clinit>")) {
      Executable callee = step.callee();
      if (thrown instanceof Error && callee != null && Program.owns(callee.getDeclaringClass())) {
        failure(callee.getDeclaringClass().getName(), callee instanceof Method ? callee.getName() : "<init>", name, "initialiser", "");
      } else if (callee != null && Catalog.needsReceiver(callee) && isReturnedFunction(step.inputs().get(0))) {
        Executable source = step.inputs().get(0).callee();
        failure(source.getDeclaringClass().getName(), source.getName(), name, "result", "");
      }
      return;
    }
    StackTraceElement entry = frames.get(frames.size() - 1);
    // javac gives a public class a bridge to each public method that it inherits from a package-private one.
    if (frames.size() > 1 && frames.get(frames.size() - 2).getMethodName().equals(entry.getMethodName())
        && !entry.getMethodName().equals("<init>")
        && overloads(entry.getClassName(), entry.getMethodName()) == 0) entry = frames.get(frames.size() - 2);
    StackTraceElement site = frames.get(0);
    String origin = thrown instanceof LinkageError ? "initialiser" : site.equals(thrown.getStackTrace()[0]) ? "program" : "library";
    boolean hasLines = !origin.equals("initialiser") && frames.stream().allMatch(one -> "App.java".equals(one.getFileName()));
    failure(entry.getClassName(), entry.getMethodName(), name, origin,
        hasLines ? frames.stream().map(one -> Integer.toString(one.getLineNumber())).collect(Collectors.joining(",")) : "");
  }

  /** Tells whether the step called a method that returned a function of its own class, with a type that lets a caller apply it. */
  private boolean isReturnedFunction(Step step) {
    Class<?> type = results.get(step).getClass();
    return step.callee() instanceof Method method && method.getReturnType().isInterface()
        && type.getName().startsWith(method.getDeclaringClass().getName() + "$$Lambda");
  }

  private void failure(String owner, String method, String thrown, String origin, String lines) {
    event("failure", owner, method, overloads(owner, method), thrown, origin, lines);
  }

  /** Counts the non-private methods of that name in the class's source. */
  private long overloads(String owner, String method) {
    try {
      Class<?> type = Class.forName(owner, false, loader);
      return Arrays.stream(method.equals("<init>") ? type.getDeclaredConstructors() : type.getDeclaredMethods())
          .filter(one -> !one.isSynthetic() && !Modifier.isPrivate(one.getModifiers()))
          .filter(one -> method.equals("<init>") || one.getName().equals(method)).count();
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns objects whose constructors have certainly returned: all that can be reached, until a constructor throws. */
  private List<Object> finishedObjects() throws ReflectiveOperationException {
    List<Object> roots = new ArrayList<>();
    results.forEach((step, value) -> {
      if (!hasUnfinishedObjects || step.callee() instanceof Constructor<?>) roots.add(value);
    });
    if (hasUnfinishedObjects) return roots;
    for (String name : program.classes().keySet()) {
      Class<?> type = Class.forName(name, false, loader);
      if (!Heap.isInitialised(type)) continue;
      for (Field field : type.getDeclaredFields()) if (Modifier.isStatic(field.getModifiers())) roots.add(Heap.read(field, null));
    }
    return Heap.reach(roots);
  }

  private void checkFacts() {
    List<Object> objects;
    try {
      objects = finishedObjects();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
    for (Fact fact : facts) {
      try {
        if (!fact.holds(loader, objects, snapshots)) event("broken", fact);
      } catch (ReflectiveOperationException | IllegalArgumentException e) {
        event("unevaluated", fact);
      }
    }
  }

  /** Returns the sequence as Java statements. All failing calls but the last are in a try statement. */
  List<String> toJava() {
    Map<Step, String> names = new HashMap<>();
    List<String> lines = new ArrayList<>();
    for (Step step : steps) {
      String java = step.java();
      for (int i = step.inputs().size() - 1; i >= 0; i--) java = java.replace("%" + i, names.get(step.inputs().get(i)));
      boolean isUsed = steps.stream().anyMatch(other -> other.inputs().contains(step));
      names.put(step, step.isInline() ? java : "v" + lines.size());
      if (step.isInline()) continue;
      boolean isStatement = step.type().raw() == void.class || step.callee() != null && !isUsed;
      String statement = (isStatement ? "" : "var " + names.get(step) + " = ") + java + ";";
      boolean isCaught = !results.containsKey(step) && step != steps.get(steps.size() - 1);
      lines.add(isCaught ? "try { " + statement + " } catch (Throwable ignored) { }" : statement);
    }
    return lines;
  }
}
