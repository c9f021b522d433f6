// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.util.ArrayList;
import java.util.List;

/** The choices that the models make in one step. Repeated runs of the step go through all of them, depth first. */
final class Choices {
  private static final class Choice {
    int taken;
    int count;
  }

  private final List<Choice> trail = new ArrayList<>();
  private int position;

  void rewind() { position = 0; }

  <T> T among(List<T> candidates) {
    if (candidates.isEmpty()) throw new Stop(Stop.Kind.DIFFERS, "the JDK's outcome suggests no value for a choice");
    if (position == trail.size()) trail.add(new Choice());
    Choice choice = trail.get(position++);
    choice.count = candidates.size();
    return candidates.get(choice.taken);
  }

  /** Prepares the next run. Returns false if there is none. */
  boolean advance() {
    while (!trail.isEmpty()) {
      Choice last = trail.get(trail.size() - 1);
      if (++last.taken < last.count) return true;
      trail.remove(last);
    }
    return false;
  }
}
