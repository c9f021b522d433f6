// A list whose keys are all positive or all negative. The first pass reports through a logger that fails.
class Signs {
  static class Cell {
    int key;
    Cell next;
  }

  Cell top;

  boolean valid() {
    return positive(top) || negative(top);
  }

  boolean positive(Cell c) {
    if (c == null) return true;
    if (c.key > 0) return positive(c.next);
    note(c.key);
    return false;
  }

  boolean negative(Cell c) {
    return c == null || (c.key < 0 && negative(c.next));
  }

  private static void note(int key) {
    int[] counts = new int[4];
    counts[-key]++;
  }

  void keepOne() {
    if (top != null) top.next = null;
  }

  // The logger throws for this key.
  void negate() {
    if (top != null && top.next == null) top.key = -9;
  }
}
