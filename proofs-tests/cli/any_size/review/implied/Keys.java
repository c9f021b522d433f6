import java.util.Comparator;

// A search tree of comparable keys that is not busy.
class Keys<K extends Comparable<K>> {
  class Cell {
    K key;
    Cell low, high;
  }

  Cell top;
  boolean busy;
  Comparator<K> other;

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

  void replace(K key) {
    if (tall() && key != null && key.compareTo(top.key) == 0) top.key = key;
  }

  // The other order may tie keys that differ.
  void replaceByOther(K key) {
    if (tall() && other != null && key != null && other.compare(key, top.key) == 0) top.key = key;
  }

  // A comparison may return any number.
  void replaceUnlessOne(K key) {
    if (!tall() || key == null) return;
    int sign = key.compareTo(top.key);
    if (sign != 1 && sign != -1) top.key = key;
  }

  void put(K key, Object value) {
    if (tall() && value == null && key != null && key.compareTo(top.key) > 0) top.high = null;
  }

  // The deletion by a null value keeps the wrong subtree.
  void putWrongly(K key, Object value) {
    if (tall() && value == null && key != null && key.compareTo(top.key) > 0) top.high = top.low;
  }

  // A null argument leads to an exception that does not come from that argument.
  void dropOnNull(K key) {
    if (tall() && key == null) top.high = top.high.high;
  }

  // The exception for a null key is caught, and the tree stays busy.
  void probe(K key) {
    if (!tall()) return;
    try {
      busy = true;
      key.compareTo(top.key);
      busy = false;
    } catch (NullPointerException e) {
      return;
    }
  }

  // A null key throws after a write, and the tree stays busy.
  void probeAfterWrite(K key) {
    if (!tall()) return;
    busy = true;
    key.compareTo(top.key);
    busy = false;
  }

  // The key is no element.
  @SuppressWarnings("unchecked")
  void storeText() {
    if (tall()) top.key = (K) "text";
  }

  void plant(K key) {
    if (top != null || key == null) return;
    top = new Cell();
    top.key = key;
  }
}
