// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** New valid objects leave in a list. */
public final class Range {
  private final int low, high;

  public Range(int low, int high) {
    if (low > high) throw new IllegalArgumentException(low + " > " + high);
    this.low = low;
    this.high = high;
  }

  public List<Range> split(int at) {
    List<Range> parts = new ArrayList<>();
    if (at >= low && at <= high) {
      parts.add(new Range(low, at));
      parts.add(new Range(at, high));
    }
    return parts;
  }

  public boolean repOK() { return low <= high; }
}
