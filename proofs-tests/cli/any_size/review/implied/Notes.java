import java.util.ArrayList;
import java.util.List;

// A list of positive keys, with checkers that log or have a pass that cannot be folded.
class Notes {
  static class Cell {
    int key, mark;
    Cell next;
  }

  Cell top;
  int limit;
  double load;

  boolean positive(Cell c) {
    return c == null || (c.key > 0 && positive(c.next));
  }

  boolean valid() {
    return positive(top);
  }

  boolean validOrThrow() {
    if (!positive(top)) complain();
    return true;
  }

  private void complain() {
    List<String> lines = new ArrayList<>();
    lines.add("not positive");
    if (lines.size() > limit) throw new IllegalStateException();
  }

  boolean validAfterNote() {
    note();
    return positive(top);
  }

  private void note() {
    int[] copy = {limit};
    if (top != null && copy[0] == 7) top.key = 0;
  }

  boolean validOrNote() {
    if (positive(top)) return true;
    complain();
    return false;
  }

  boolean validAndLight() {
    return positive(top) && light(top);
  }

  private boolean light(Cell c) {
    return c == null || (c.mark * 0.5 < 4 && light(c.next));
  }

  boolean validAndTraced() {
    trace();
    return positive(top);
  }

  private void trace() {
    int[] slots = new int[4];
    slots[limit] = 1;
  }

  private static int depth(Cell c) {
    return c == null ? 0 : depth(c.next) + 1;
  }

  private boolean tall() {
    return top != null && depth(top) > 20;
  }

  void reset() {
    if (tall()) top.key = 1;
  }

  // The key becomes 0.
  void zero() {
    if (tall()) top.key = 0;
  }

  // With this limit, note() spoils a key and trace() throws.
  void widen() {
    if (tall()) limit = 7;
  }

  // Only the pass with doubles sees the mark.
  void mark() {
    if (tall()) top.mark = 8;
  }

  void halveLoad() {
    if (tall()) load = load / 2;
  }

  // Half of 1 is rounded to 0.
  void halveKey() {
    if (tall()) top.key = (int) (top.key * 0.5);
  }

  // The load may be NaN.
  void zeroUnlessOrdered() {
    if (tall() && !(load <= 0) && !(load > 0)) top.key = 0;
  }

  // Two loads may differ.
  void zeroIfLoadDiffers(double other) {
    if (tall() && Double.compare(load, other) != 0) top.key = 0;
  }
}
