// rotate reads x after it has written into.x, which is wrong if into is this.
public final class Vector {
  public int x, y;

  public Vector(int x, int y) { this.x = x; this.y = y; }

  public void negate(Vector into) { into.x = -x; into.y = -y; }

  public void rotate(Vector into) { into.x = -y; into.y = x; }
}
