// A search tree of comparable keys. Cells outside the tree may have no key.
class Spares<K extends Comparable<K>> {
  static class Cell<K> {
    K key;
    Cell<K> low, high;
  }

  Cell<K> top, spare;

  boolean valid() {
    return sorted(top, null, null);
  }

  boolean sorted(Cell<K> c, K above, K below) {
    if (c == null) return true;
    if (above != null && c.key.compareTo(above) <= 0) return false;
    if (below != null && c.key.compareTo(below) >= 0) return false;
    return sorted(c.low, above, c.key) && sorted(c.high, c.key, below);
  }

  boolean isBelow() {
    return top != null && spare != null && spare.key != null && spare.key.compareTo(top.key) < 0;
  }

  // The spare cell may have no key.
  boolean isBelowBlindly() {
    return top != null && spare != null && spare.key.compareTo(top.key) < 0;
  }

  void tie(Cell<K> c) {
    if (top != null && c != null && c.key != null && c.key.compareTo(top.key) == 0) top.key = c.key;
  }

  // A cell without a key ties the root to itself.
  void tieEmpty(Cell<K> c) {
    if (top != null && c != null && c.key == null) top.low = top;
  }

  // The spare cell becomes the tree, with or without a key.
  void plantSpare() {
    if (top == null && spare != null && spare.low == null && spare.high == null) top = spare;
  }

  boolean isAtTop(K key) {
    plantSpare();
    return key != null && top != null && top.key.compareTo(key) == 0;
  }

  // Only the first of the spare cells is known to have a key.
  boolean isSecondBelow() {
    if (top == null || spare == null || spare.key == null || spare.low == null) return false;
    return spare.low.key.compareTo(top.key) < 0;
  }

  boolean isLowBelow() {
    return top != null && top.low != null && top.low.key.compareTo(top.key) < 0;
  }
}
