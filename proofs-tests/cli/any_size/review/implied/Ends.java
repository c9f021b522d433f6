// A list that ends in a sentinel of its own.
class Ends {
  static class Cell {
    int key;
    Cell next;
  }

  Cell top, end;

  boolean valid() {
    return end != null && positive(top);
  }

  boolean positive(Cell c) {
    return c == end ? c.key == 0 : c.key > 0 && positive(c.next);
  }

  private int depth(Cell c) {
    return c == end ? 0 : depth(c.next) + 1;
  }

  private boolean tall() {
    return top != end && depth(top) > 20;
  }

  void clearEnd() {
    if (tall()) end.key = 0;
  }

  void cut() {
    if (tall()) top.next = end;
  }

  // The list still ends in the old sentinel.
  void renewEnd() {
    if (tall()) end = new Cell();
  }

  // The second cell may be the sentinel.
  void setSecond() {
    if (top != end && (top.next == end || tall())) top.next.key = 1;
  }
}
