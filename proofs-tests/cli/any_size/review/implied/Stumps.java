// A search tree of comparable keys that ends in a static sentinel, which has no key.
class Stumps<K extends Comparable<K>> {
  static class Cell<K> {
    K key;
    Cell<K> low, high;
  }

  static final Cell<?> NIL = new Cell<>();
  Cell<K> top;

  boolean valid() {
    return sorted(top, null, null);
  }

  boolean sorted(Cell<K> c, K above, K below) {
    if (c == NIL) return true;
    if (above != null && c.key.compareTo(above) <= 0) return false;
    if (below != null && c.key.compareTo(below) >= 0) return false;
    return sorted(c.low, above, c.key) && sorted(c.high, c.key, below);
  }

  boolean isAtTop(K key) {
    return key != null && top != NIL && top.key.compareTo(key) == 0;
  }

  // The root of an empty tree is the sentinel.
  boolean isAtTopBlindly(K key) {
    return key != null && top.key.compareTo(key) == 0;
  }

  // The child may be the sentinel.
  boolean isAtLowBlindly(K key) {
    return key != null && top != NIL && top.low.key.compareTo(key) == 0;
  }
}
