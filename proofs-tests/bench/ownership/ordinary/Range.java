public final class Range {
  private final int low, high;

  public Range(int low, int high) {
    if (low > high) throw new IllegalArgumentException("empty range");
    this.low = low;
    this.high = high;
  }

  public boolean contains(int x) { return low <= x && x <= high; }

  public Range span(Range other) {
    java.util.Objects.requireNonNull(other);
    return new Range(Math.min(low, other.low), Math.max(high, other.high));
  }

  public Range[] splitAt(int x) {
    if (!contains(x)) throw new IllegalArgumentException("outside");
    return new Range[] {new Range(low, x), new Range(x, high)};
  }

  boolean valid() { return low <= high; }
}
