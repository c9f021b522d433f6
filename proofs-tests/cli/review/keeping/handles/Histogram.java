// SPDX-License-Identifier: Apache-2.0
// A snapshot is a value, which any histogram may take.
public class Histogram {
  public static final class Snapshot {
    private final int[] counts;

    private Snapshot(int[] counts) {
      this.counts = counts;
    }
  }

  private int[] counts = new int[1];

  public void widen() {
    if (counts.length < 8) counts = java.util.Arrays.copyOf(counts, counts.length + 1);
  }

  public Snapshot snapshot() {
    return new Snapshot(counts.clone());
  }

  /** Adds the counts of a snapshot of another histogram. */
  public void merge(Snapshot other) {
    for (int i = 0; i < other.counts.length; i++) counts[i] += other.counts[i];
  }
}
