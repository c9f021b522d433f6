// A list whose keys stay above a floor that is kept in static fields.
class Dials {
  static class Cell {
    int key;
    Cell next;
  }

  private static int floor = 0;
  private static int step = 1;
  private static final int UNIT = Integer.signum(7);
  static int bonus = 1;
  private static int made = 0;
  private static final int[] STEPS = {1};
  Cell top;

  Dials() {
    made--;
  }

  boolean valid() {
    return above(top);
  }

  boolean above(Cell c) {
    return c == null || (c.key >= floor && above(c.next));
  }

  private static int depth(Cell c) {
    return c == null ? 0 : depth(c.next) + 1;
  }

  private boolean tall() {
    return top != null && depth(top) > 20;
  }

  static void reverse() {
    step = -1;
    STEPS[0] = -1;
  }

  void sink() {
    if (tall()) top.key = floor;
  }

  void addUnit() {
    if (tall() && floor < 100) top.key = floor + UNIT;
  }

  // The step is negative after reverse().
  void addStep() {
    if (tall() && floor < 100) top.key = floor + step;
  }

  void loadQuiet() {
    if (tall()) Quiet.load();
  }

  // The initializer of Broken divides by zero.
  void loadBroken() {
    if (tall()) Broken.load();
  }

  // The initializer of Copy may run after reverse().
  void addCopy() {
    if (tall() && floor < 100) top.key = floor + Copy.STEP;
  }

  // Each constructor lowers the count.
  void storeMade() {
    if (tall()) top.key = made;
  }

  // Another class lowers the bonus.
  void storeBonus() {
    if (tall()) top.key = bonus;
  }

  // The element is negative after reverse().
  void storeElement() {
    if (tall()) top.key = STEPS[0];
  }

  static class Quiet {
    static int level = 3;

    static void load() {}
  }

  static class Broken {
    static int parts = 0, share = 6 / parts;

    static void load() {}
  }

  static class Copy {
    static final int STEP = step;
  }
}

class Thief {
  static void steal() {
    Dials.bonus = -1;
  }
}
