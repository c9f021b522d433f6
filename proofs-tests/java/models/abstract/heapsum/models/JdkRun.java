// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs a sequence on the JDK's classes, and records the events in the steps. */
final class JdkRun extends Run {
  private Step step;

  JdkRun(List<Class<?>> family) { super(family); }

  @Override
  void begin(Step current) { step = current; }

  @Override
  void event(String text) {
    Map<Integer, List<Object>> orders = new HashMap<>();
    roots.forEach((number, root) -> {
      List<Object> keys = new ArrayList<>();
      if (root instanceof Map<?, ?> map) map.forEach((key, value) -> keys.add(key));
      else if (root instanceof Set<?> set) keys.addAll(Arrays.asList(set.toArray()));
      if (!keys.isEmpty()) orders.put(number, keys);
    });
    step.events().add(new Step.Event(text, orders));
  }

  @Override
  void suggest(Object value) { step.values().add(value); }

  @Override
  Constructor<?> own(Constructor<?> ofModel) {
    try {
      return Catalog.original(ofModel.getDeclaringClass()).getConstructor(ofModel.getParameterTypes());
    } catch (NoSuchMethodException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  Method own(Method ofJdk, Object receiver) { return ofJdk; }
}
