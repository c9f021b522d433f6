import java.util.HashSet;
import java.util.Set;

// Cells with one key are equal, so the set also demands that the keys differ.
class Twins {
  static class Cell {
    int key;
    Cell low, high;

    @Override
    public boolean equals(Object other) {
      return other instanceof Cell && ((Cell) other).key == key;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  Cell top;

  boolean valid() {
    return once(top, new HashSet<>());
  }

  boolean once(Cell c, Set<Cell> seen) {
    return c == null || (seen.add(c) && once(c.low, seen) && once(c.high, seen));
  }

  // Two cells get one key.
  void copyKey() {
    if (top != null && top.low != null) top.key = top.low.key;
  }
}
