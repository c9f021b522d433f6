// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One call of a sequence, with the calls that its callbacks make. The seed decides them. */
record Step(long seed, List<Step.Event> events, List<Object> values, Choices choices) {
  /**
   * A call, a callback, an outcome or a state, as the JDK's run had it.
   *
   * @param orders the keys of each hash table at that time, by the number of the object
   */
  record Event(String text, Map<Integer, List<Object>> orders) {}

  Step(long seed) { this(seed, new ArrayList<>(), new ArrayList<>(), new Choices()); }

  /** Returns the values of the JDK's run that have the type. The choices of the models try these. */
  <T> List<T> valuesOf(Class<T> type) { return values.stream().filter(type::isInstance).map(type::cast).toList(); }
}
