// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Extends a seeded sequence of calls step by step. Some choices of the models must give the JDK's events, unless the
 * models refuse. A refused step is taken back, so that the sequence goes on.
 */
final class Sequence {
  private static final int STEPS = 40;
  private static final int MOST_ATTEMPTS = 200;

  /** The members of the models that had the JDK's outcome, and those that refused for lack of a model. */
  static final class Coverage {
    final Set<Executable> agreed = new HashSet<>();
    final Set<Executable> unmodelled = new HashSet<>();
    int stepsKept;
    int stepsTakenBack;
  }

  private final List<Class<?>> family;
  private final Coverage coverage;
  private final List<Step> kept = new ArrayList<>();
  private Run jdk;
  private Run models;

  Sequence(List<Class<?>> family, Coverage coverage) {
    this.family = family;
    this.coverage = coverage;
  }

  /** Returns the description of a step whose outcome the models lack, if there is one. */
  Optional<String> fault(long seed) {
    SplittableRandom seeds = new SplittableRandom(seed);
    restoreJdk();
    restoreModels();
    for (int i = 0; i < STEPS; i++) {
      Step step = new Step(seeds.nextLong());
      try {
        jdk.execute(step);
        observeJdk();
        follow(step);
        kept.add(step);
        coverage.agreed.addAll(models.called);
        coverage.stepsKept++;
      } catch (Stop stop) {
        if (stop.kind == Stop.Kind.DIFFERS) return Optional.of(described(step, stop));
        boolean isUnmodelled = stop.getMessage().equals("a method without a model");
        if (isUnmodelled && models.called.size() == 1) coverage.unmodelled.add(models.called.get(0));
        coverage.stepsTakenBack++;
        restoreJdk();
        restoreModels();
      }
    }
    return Optional.empty();
  }

  /** A callback can corrupt a collection of the JDK. No model has that event, so it must refuse. */
  private void observeJdk() {
    try {
      jdk.observe();
    } catch (NegativeArraySizeException e) {
      jdk.event("a size is negative");
    }
  }

  /** Searches the choices of the step. Throws the reason of the last attempt if none has the JDK's events. */
  private void follow(Step step) {
    for (int attempt = 1; ; attempt++) {
      try {
        models.execute(step);
        models.observe();
        return;
      } catch (Stop stop) {
        if (stop.kind != Stop.Kind.DIFFERS || attempt == MOST_ATTEMPTS || !step.choices().advance()) throw stop;
        restoreModels();
      }
    }
  }

  private void restoreJdk() {
    jdk = new JdkRun(family);
    for (Step step : kept) jdk.execute(new Step(step.seed()));
  }

  private void restoreModels() {
    models = new ModelRun(family);
    for (Step step : kept) models.execute(step);
  }

  private String described(Step last, Stop stop) {
    StringBuilder text = new StringBuilder();
    for (Step step : kept) text.append("  ").append(step.events().get(0).text()).append('\n');
    for (Step.Event event : last.events()) text.append("  the JDK: ").append(event.text()).append('\n');
    return text.append("  the models: ").append(stop.getMessage()).toString();
  }
}
