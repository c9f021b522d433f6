class Score {
  public int points;
  private int a;
  void hit() { a++; points += 1; }
}

class Stock {
  private int a;
  void take(int n) { if (n > 9) throw new IllegalStateException(); a -= n; }
  int left() { return a; }
}

class Meter {
  private int a;
  int unit() { return 1; }
  int tick() { return a += unit(); }
}

class Coarse extends Meter {
  int unit() { return 10; }
}

class Pile {
  private static class Cell { int a; Cell next; }
  private Cell top;
  void push(int v) { Cell c = new Cell(); c.a = v; c.next = top; top = c; }
  int peek() { return top.a; }
}
