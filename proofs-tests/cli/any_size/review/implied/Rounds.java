// A list of positive keys, and two classes whose initializers read each other.
class Rounds {
  static class Cell {
    int key;
    Cell next;
  }

  static class Hen {
    static final int AGE = Egg.AGE + 1;
  }

  static class Egg {
    static final int AGE = Hen.AGE + 1;
  }

  Cell top;

  boolean valid() {
    return positive(top);
  }

  boolean positive(Cell c) {
    return c == null || (c.key > 0 && positive(c.next));
  }

  void storeAge() {
    if (top != null) top.key = Hen.AGE;
  }

  // One age is 1 and the other is 2, so the key becomes 0.
  void storeSum() {
    if (top != null) top.key = Hen.AGE + Egg.AGE - 3;
  }
}
