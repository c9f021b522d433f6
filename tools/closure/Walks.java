// SPDX-License-Identifier: Apache-2.0
package judge;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Draws long sequences. Each has its own range of values, and phases with their own favourite calls, so that structures grow and shrink. */
final class Walks {
  static final int COUNT = 1000;
  private static final int LENGTH = 80;
  private static final int MEAN_PHASE = 12;
  private static final int MOST_VALUES = 40;

  private final Random random = new Random(1);
  private int values;

  <T> List<T> next(List<T> choices) {
    values = 2 + random.nextInt(1 + random.nextInt(MOST_VALUES));
    List<T> walk = new ArrayList<>();
    List<T> favourites = new ArrayList<>();
    while (walk.size() < LENGTH && !choices.isEmpty()) {
      if (walk.isEmpty() || random.nextInt(MEAN_PHASE) == 0) {
        favourites.clear();
        for (int n = random.nextInt(3); n >= 0; n--) favourites.add(oneOf(choices));
      }
      walk.add(oneOf(random.nextInt(4) == 0 ? choices : favourites));
    }
    return walk;
  }

  /** Returns a number for the latest walk. Most are small, and a few are extreme. */
  int value() {
    if (random.nextInt(MOST_VALUES) == 0) return oneOf(List.of(Integer.MIN_VALUE, Integer.MAX_VALUE));
    return random.nextInt(values + 1) - 1;
  }

  int bits() { return random.nextInt(); }

  private <T> T oneOf(List<T> choices) { return choices.get(random.nextInt(choices.size())); }
}
