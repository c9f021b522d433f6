// SPDX-License-Identifier: Apache-2.0
import java.math.RoundingMode;

// A list of positive prices. The usual rounding is the first constant of an enum of the JDK.
class Prices {
  private static final RoundingMode USUAL = RoundingMode.UP;

  static class Price {
    int cents;
    RoundingMode mode;
    Price next;
  }

  Price first;

  boolean valid() {
    return allPositive(first);
  }

  private boolean allPositive(Price p) {
    return p == null || (p.cents > 0 && p.mode != null && allPositive(p.next));
  }

  // One cent that is rounded down becomes none.
  void halveFirst() {
    if (first == null) return;
    first.cents = first.mode == USUAL ? first.cents - first.cents / 2 : first.cents / 2;
  }

  void halveAll() {
    for (Price p = first; p != null; p = p.next)
      p.cents = p.mode == USUAL ? p.cents - p.cents / 2 : p.cents / 2;
  }
}
