// These methods can store a null key, so no selection of this class assumes that keys are elements.
class NullKeys<K extends Comparable<K>> {
  class Cell {
    K key;
    Cell low, high;
  }

  Cell top;
  boolean busy;

  boolean valid() {
    return !busy && sorted(top, null, null);
  }

  boolean sorted(Cell c, K above, K below) {
    if (c == null) return true;
    if (above != null && c.key.compareTo(above) <= 0) return false;
    if (below != null && c.key.compareTo(below) >= 0) return false;
    return sorted(c.low, above, c.key) && sorted(c.high, c.key, below);
  }

  private int depth(Cell c) {
    return c == null ? 0 : depth(c.low) + 1;
  }

  private boolean tall() {
    return top != null && depth(top) > 20;
  }

  // A null argument is stored without an exception.
  void replaceOrErase(K key) {
    if (tall() && top.low != null && (key == null || key.compareTo(top.low.key) == 0)) top.low.key = key;
  }

  // The only cell needs no key, so this is right.
  void plantEmpty() {
    if (top == null) top = new Cell();
  }
}
