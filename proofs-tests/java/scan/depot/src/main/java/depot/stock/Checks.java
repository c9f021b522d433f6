package depot.stock;

final class Checks {
  private Checks() {}

  static int positive(int n) {
    if (n <= 0) throw new IllegalArgumentException("not positive: " + n);
    return n;
  }

  /** Callers pass a positive size. */
  static int wrap(int index, int size) {
    return index % size;
  }
}
