// A search tree that ends in a static sentinel, whose weight the checker reads.
class Nils {
  static class Cell {
    int key, weight, spare;
    Cell low, high, up;
  }

  static final Cell NIL = new Cell();
  Cell top;

  boolean valid() {
    return sorted(top, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  boolean sorted(Cell c, long above, long below) {
    if (c == NIL) return c.weight == 0;
    if (c.key <= above || c.key >= below || c.weight < 0) return false;
    return sorted(c.low, above, c.key) && sorted(c.high, c.key, below);
  }

  private static int depth(Cell c) {
    return c == NIL ? 0 : depth(c.low) + 1;
  }

  private boolean tall() {
    return top != NIL && depth(top) > 20;
  }

  void weigh() {
    if (tall() && top.high != NIL) top.high.weight = 1;
  }

  // The child may be the sentinel.
  void weighBlindly() {
    if (tall()) top.high.weight = 1;
  }

  // The sentinel is not null.
  void weighUnlessNull() {
    if (tall() && top.high != null) top.high.weight = 1;
  }

  void prune() {
    if (tall()) top.high = NIL;
  }

  // Null is no end of this tree.
  void pruneToNull() {
    if (tall()) top.high = null;
  }

  void adopt() {
    if (tall()) top.high.up = top;
  }

  // After adopt(), the sentinel has a parent.
  void weighParentOfNil() {
    if (tall() && NIL.up != null) NIL.up.weight = -1;
  }

  void markChild() {
    if (tall()) top.high.spare = -1;
  }

  // After markChild(), the sentinel's spare is negative.
  void copySpare() {
    if (tall()) top.weight = NIL.spare;
  }

  // The initializer of Heavy writes the sentinel.
  void loadHeavy() {
    if (tall()) Heavy.load();
  }

  static class Heavy {
    static {
      NIL.weight = 1;
    }

    static void load() {}
  }
}
