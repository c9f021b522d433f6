// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;

/** Runs a sequence on the models, and stops at the first event that the JDK's run did not have. */
final class ModelRun extends Run {
  private Step step;
  private int next;

  ModelRun(List<Class<?>> family) {
    super(family);
    Primitives.forgetAll();
  }

  @Override
  void begin(Step current) {
    step = current;
    next = 0;
    Primitives.follow(step);
  }

  @Override
  void event(String text) {
    if (next == step.events().size() || !step.events().get(next).text().equals(text)) {
      throw new Stop(Stop.Kind.DIFFERS, "event " + next + " is: " + text);
    }
    step.events().get(next++).orders().forEach((number, keys) -> {
      Object root = roots.get(number);
      Primitives.suggestOrder(tableOf(root), keys);
    });
  }

  private static Table<?, ?> tableOf(Object root) {
    if (root instanceof TreeMapModel<?, ?> map) return map.table;
    return root instanceof HashMapModel<?, ?> map ? map.table : ((HashSetModel<?>) root).table;
  }

  @Override
  void suggest(Object value) {}

  @Override
  Constructor<?> own(Constructor<?> ofModel) { return ofModel; }

  @Override
  Method own(Method ofJdk, Object receiver) {
    Class<?> type = receiver == null || receiver instanceof String ? StringModel.class : receiver.getClass();
    Method method = Catalog.inModel(type, ofJdk).orElseThrow();
    Class<?> owner = method.getDeclaringClass();
    if (Catalog.isModel(owner)) method.setAccessible(true);
    return Catalog.isModel(owner) || Modifier.isPublic(owner.getModifiers()) ? method : ofJdk;
  }
}
