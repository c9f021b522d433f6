// A list whose keys stay above a floor that the initializer of another class raises.
class Floors {
  static class Cell {
    int key;
    Cell next;
  }

  private static int floor = 0;
  Cell top;

  boolean valid() {
    return above(top);
  }

  boolean above(Cell c) {
    return c == null || (c.key >= floor && above(c.next));
  }

  void sink() {
    if (top != null) top.key = floor;
  }

  // The floor rises above the keys.
  void loadStrict() {
    Strict.load();
  }

  // The floor may have risen.
  void zero() {
    if (top != null) top.key = 0;
  }

  static class Strict {
    static {
      floor = 9;
    }

    static void load() {}
  }
}
