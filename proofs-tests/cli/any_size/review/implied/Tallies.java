// A list of costs, whose methods also write other objects.
class Tallies {
  static class Cell {
    int cost;
    boolean isSeen;
    Cell next;
  }

  static class Tally {
    int visits, least;
    Object note;
    Cell cell;
  }

  Cell top;
  int least;
  Tallies other;
  final Tally own = new Tally();

  boolean valid() {
    return least >= 0 && isCheap(top);
  }

  static boolean isCheap(Cell c) {
    return c == null || (c.cost >= 0 && c.cost < 100 && isCheap(c.next));
  }

  boolean validByTally() {
    return own != null && above(top, own.least);
  }

  static boolean above(Cell c, int least) {
    return c == null || (c.cost >= least && above(c.next, least));
  }

  static void reset(Cell c, Tally t) {
    if (c == null) return;
    c.cost = 0;
    t.visits++;
    reset(c.next, t);
  }

  static void walk(Cell c) {
    if (c != null) walk(c.next);
  }

  void reset(Tally t) {
    if (t == null) return;
    t.cell = top;
    reset(top, t);
  }

  // The cell may be any of the list, or of another.
  void mark(Tally t) {
    if (t == null) return;
    Cell c = t.cell;
    if (c != null) c.isSeen = true;
    reset(top, t);
  }

  // The test was made before the write.
  void storeVisits(Tally t) {
    if (t == null || top == null || t.visits != 0) return;
    walk(top);
    t.visits = -1;
    top.cost = t.visits;
  }

  // The two tallies may be one.
  void storeVisitsOfAlias(Tally t, Tally u) {
    if (t == null || u == null || top == null || t.visits != 0) return;
    walk(top);
    u.visits = -1;
    top.cost = t.visits;
  }

  // The recursion has changed the count.
  void storeCount(Tally t) {
    if (t == null || top == null || t.visits != 0) return;
    reset(top, t);
    top.cost = t.visits;
  }

  // The tally has a cell of the list.
  void spoilThroughTally(Tally t) {
    if (t == null || top == null) return;
    walk(top);
    t.cell = top;
    t.cell.cost = -1;
  }

  // The note has a cell of the list.
  void spoilThroughNote(Tally t) {
    if (t == null || top == null) return;
    walk(top);
    t.note = top;
    ((Cell) t.note).cost = -1;
  }

  // The other list may be this one.
  void lowerOther() {
    walk(top);
    if (other != null) other.least = -1;
  }

  // The tally may be the one that the invariant reads.
  void raiseLeast(Tally t) {
    walk(top);
    if (t != null) t.least = 5;
  }
}
