// A list in which no cell is red.
class Hues {
  enum Hue { RED, GREEN, BLUE, GREY }

  static class Cell {
    Hue hue;
    Cell next;
  }

  Cell top;

  boolean valid() {
    return cool(top);
  }

  boolean cool(Cell c) {
    return c == null || (c.hue != Hue.RED && cool(c.next));
  }

  private static int depth(Cell c) {
    return c == null ? 0 : depth(c.next) + 1;
  }

  private boolean tall() {
    return top != null && depth(top) > 20;
  }

  void paint(Hue hue) {
    if (tall() && hue != Hue.RED) top.hue = hue;
  }

  // The ordinal of red is 0.
  void paintByOrdinal(Hue hue) {
    if (tall() && hue != null && hue.ordinal() != 1) top.hue = hue;
  }

  void swapGreen() {
    if (tall() && Hue.GREEN.equals(top.hue)) top.hue = Hue.BLUE;
  }

  // The hue may be null.
  void swapGreenBlindly() {
    if (tall() && top.hue.equals(Hue.GREEN)) top.hue = Hue.BLUE;
  }

  // Grey is forgotten.
  void paintRest() {
    if (tall() && top.hue != null && top.hue != Hue.GREEN && top.hue != Hue.BLUE) top.hue = Hue.RED;
  }
}
