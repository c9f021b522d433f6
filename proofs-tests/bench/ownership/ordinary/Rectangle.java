public class Rectangle {
  private static final class Corner {
    int x, y;

    Corner(int x, int y) { this.x = x; this.y = y; }
  }

  private final Corner low, high;

  public Rectangle(int width, int height) {
    if (width < 0 || height < 0) throw new IllegalArgumentException();
    low = new Corner(0, 0);
    high = new Corner(width, height);
  }

  public Rectangle copy() {
    Rectangle r = new Rectangle(0, 0);
    r.low.x = low.x;
    r.low.y = low.y;
    r.high.x = high.x;
    r.high.y = high.y;
    return r;
  }

  public void include(int x, int y) {
    low.x = Math.min(low.x, x);
    low.y = Math.min(low.y, y);
    high.x = Math.max(high.x, x);
    high.y = Math.max(high.y, y);
  }

  boolean valid() { return low != null && high != null && low != high && low.x <= high.x && low.y <= high.y; }
}
