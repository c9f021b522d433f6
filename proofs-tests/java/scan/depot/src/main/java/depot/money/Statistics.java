package depot.money;

import java.util.Arrays;
import java.util.List;

public final class Statistics {
  private Statistics() {}

  public static long average(List<Money> amounts) {
    long sum = 0;
    for (Money amount : amounts) sum += amount.cents();
    return sum / amounts.size(); // bug, fix: return amounts.isEmpty() ? 0 : sum / amounts.size();
  }

  public static int median(int[] values) {
    if (values.length == 0) throw new IllegalArgumentException("no values");
    int[] sorted = values.clone();
    Arrays.sort(sorted);
    int middle = sorted.length / 2;
    if (sorted.length % 2 == 1) return sorted[middle];
    return sorted[middle] / 2 + sorted[middle + 1] / 2; // bug, fix: return sorted[middle - 1] / 2 + sorted[middle] / 2;
  }

  /** Returns the index of the first limit that is at least the amount. The limits ascend. */
  public static int bracket(int[] limits, int amount) {
    int low = 0;
    int high = limits.length;
    while (low < high) { // bug
      int middle = (low + high) >>> 1;
      if (limits[middle] < amount) low = middle; // fix: if (limits[middle] < amount) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /**
   * Returns the part in percent.
   *
   * @throws ArithmeticException if the whole is zero
   */
  public static long percent(int part, int whole) {
    return 100L * part / whole;
  }
}
