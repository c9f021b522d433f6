/** The checker takes `steps` links, and may go round a ring more than once. */
public class Wheel {
  static final class Spoke {
    int mark;
    Spoke next = this;
  }

  private Spoke top = new Spoke();
  private int steps = 1;

  boolean valid() {
    if (top == null || steps < 1 || steps > 100_000) return false;
    Spoke s = top;
    for (int i = 0; i < steps; i++) {
      s = s.next;
      if (s == null || s.mark < 0) return false;
    }
    return s == top;
  }

  public void lap() {
    if (steps <= 50_000) steps *= 2;
  }

  public void mark() {
    top.next.mark = 1;
  }

  public void grow_assumesOneLap() {
    if (steps < 300 || steps == 100_000) return;
    Spoke s = new Spoke();
    s.next = top.next;
    top.next = s;
    steps++;
  }
}
