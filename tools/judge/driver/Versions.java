// SPDX-License-Identifier: Apache-2.0
package driver;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Runs the same steps on two versions of a program, and compares outcomes, output and visible state after each. */
record Versions(Program before, Program after) {
  /** Identity hashes differ between any two runs, so a difference counts only if it repeats this often. */
  private static final int REPETITIONS = 12;

  /** The run of the old version ends with the first step that differs. */
  record Difference(Run run, String was, String is) {
    /** Returns the number of calls after the constructor, or -1 if the steps do more than to build and call one object. */
    int callsOnOneObject() {
      List<Step> own = run.steps.stream().filter(one -> one.callee() != null && Program.owns(one.callee().getDeclaringClass())).toList();
      if (own.isEmpty() || !(own.get(0).callee() instanceof Constructor<?>)) return -1;
      for (Step step : run.steps.subList(run.steps.indexOf(own.get(0)) + 1, run.steps.size())) {
        boolean isCall = own.contains(step) && Catalog.needsReceiver(step.callee()) && step.inputs().lastIndexOf(own.get(0)) == 0;
        boolean isArgument = step.callee() == null && step.type().raw() != void.class && !step.inputs().contains(own.get(0));
        if (!isCall && !isArgument || step.inputs().stream().anyMatch(one -> own.indexOf(one) > 0)) return -1;
      }
      return own.size() - 1;
    }

    /** Tells whether a string or a container may exceed heapsum's default bound on lengths. */
    boolean hasLongInput() {
      return run.steps.stream().map(run::valueOf).anyMatch(
          one -> one instanceof CharSequence text && text.length() > 3 || one instanceof List<?> list && list.size() > 3);
    }
  }

  /** Returns a difference that needs all of its steps, or null. */
  Difference leastDifference(List<Step> steps) {
    Difference least = difference(steps);
    if (least == null || !repeats(least)) return null;
    for (int i = least.run.steps.size() - 2; i >= 0; i = Math.min(i, least.run.steps.size()) - 1) {
      List<Step> fewer = new ArrayList<>(least.run.steps);
      fewer.remove(i);
      Difference smaller = difference(fewer);
      if (smaller != null) least = smaller;
    }
    return repeats(least) ? least : null;
  }

  private boolean repeats(Difference first) {
    return IntStream.range(0, REPETITIONS).mapToObj(unused -> difference(first.run.steps))
        .allMatch(next -> next != null && next.was.equals(first.was) && next.is.equals(first.is));
  }

  private static boolean isExported(Executable member) {
    return member != null && Modifier.isPublic(member.getModifiers() & member.getDeclaringClass().getModifiers());
  }

  private Difference difference(List<Step> steps) {
    Run old = new Run(before, List.of());
    Run changed = new Run(after, List.of());
    for (Step step : steps) {
      List<String> was = old.observe(step);
      if (was.isEmpty()) continue;
      List<String> is = changed.observe(step);
      if (is.isEmpty()) return isExported(step.callee()) ? new Difference(old, was.get(0), "cannot be called") : null;
      // Memory is not compared, nor the state in which the stack overflowed.
      if ((was.get(0) + is.get(0)).contains("OutOfMemoryError") || old.isOver() && changed.isOver()) return null;
      for (int i = 0; i < was.size(); i++) if (!was.get(i).equals(is.get(i))) return new Difference(old, was.get(i), is.get(i));
    }
    return null;
  }
}
