// The comments have the expected verdicts, model-labelled.
// Score (call sequences): different
class Score {
  public int points;
  private int b;
  void hit() { b++; points += 2; }
}

// Stock (call sequences): different
class Stock {
  private int b;
  void take(int n) { b -= n; if (n > 9) throw new IllegalStateException(); }
  int left() { return b; }
}

// Meter (call sequences): equivalent
class Meter {
  private int b;
  int unit() { return 1; }
  int tick() { return b += 1; }
}

// Coarse (call sequences): different
class Coarse extends Meter {
  int unit() { return 10; }
}

// Pile (call sequences): equivalent
class Pile {
  private static class Cell { int b; Cell next; }
  private Cell top;
  void push(int v) { Cell c = new Cell(); c.b = v; c.next = top; top = c; }
  int peek() { return top.b; }
}
