// A list in which no cell is sad. The last mood has a body.
class Moods {
  enum Mood {
    SAD,
    CALM,
    WILD {}
  }

  static class Cell {
    Mood mood;
    Cell next;
  }

  Cell top;

  boolean valid() {
    return glad(top);
  }

  boolean glad(Cell c) {
    return c == null || (c.mood != Mood.SAD && glad(c.next));
  }

  void calm() {
    if (top != null) top.mood = Mood.CALM;
  }

  // The wild mood is forgotten.
  void saddenRest() {
    if (top != null && top.mood != null && top.mood != Mood.CALM) top.mood = Mood.SAD;
  }
}
