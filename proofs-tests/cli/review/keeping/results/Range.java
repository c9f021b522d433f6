// SPDX-License-Identifier: Apache-2.0
// A range that is not empty. Halving a range of one number gives an empty one.
public class Range {
  public static final class Halves {
    public Range low, high;
  }

  private int from, to = 1;

  boolean valid() {
    return 0 <= from && from < to;
  }

  public Halves halve() {
    Halves both = new Halves();
    both.low = new Range();
    both.high = new Range();
    both.low.from = from;
    both.low.to = both.high.from = from + (to - from) / 2;
    both.high.to = to;
    return both;
  }
}
