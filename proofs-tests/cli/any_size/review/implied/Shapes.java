import java.util.HashSet;
import java.util.Set;

// A tree of positive keys, with checkers that say more or less about its shape.
class Shapes {
  static class Cell {
    int key;
    Cell low, high, up;
  }

  Cell top;

  boolean valid() {
    return positive(top);
  }

  boolean positive(Cell c) {
    return c == null || (c.key > 0 && positive(c.low) && positive(c.high));
  }

  boolean validOnce() {
    return once(top, new HashSet<>());
  }

  boolean once(Cell c, Set<Cell> seen) {
    return c == null || (seen.add(c) && c.key > 0 && once(c.low, seen) && once(c.high, seen));
  }

  boolean validShared() {
    return shared(top, new HashSet<>());
  }

  boolean shared(Cell c, Set<Cell> seen) {
    return c == null || !seen.add(c) || (c.key > 0 && shared(c.low, seen) && shared(c.high, seen));
  }

  private static int depth(Cell c) {
    return c == null ? 0 : depth(c.low) + 1;
  }

  private boolean tall() {
    return top != null && top.low != null && depth(top) > 20;
  }

  void mirror() {
    if (!tall()) return;
    Cell low = top.low;
    top.low = top.high;
    top.high = low;
  }

  // Both links lead to one subtree.
  void share() {
    if (tall()) top.high = top.low.low;
  }

  // A child leads back to the root.
  void ring() {
    if (tall()) top.low.high = top;
  }

  void setParent() {
    if (tall()) top.low.up = top;
  }

  // The parent of the root may be a cell of the tree.
  void clearParent() {
    if (tall() && top.up != null && top.up != top) top.up.key = 0;
  }

  void graftNew() {
    if (!tall()) return;
    top.high = new Cell();
    top.high.key = 1;
  }

  // The leaf may be in the tree already.
  void graft(Cell leaf) {
    if (tall() && leaf != null && leaf.key > 0 && leaf.low == null && leaf.high == null) top.high = leaf;
  }

  // The two children may be one cell, unless the checker excludes that.
  void dropHigh() {
    if (top == null || top.high == null) return;
    top.high.key = 0;
    top.high = null;
  }
}
