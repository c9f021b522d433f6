/** The checker counts up to a number, and never ends if that is the greatest one. */
public class Gauge {
  private int top;

  boolean valid() {
    int sum = 0;
    for (int i = 0; i <= top; i++) sum |= i;
    return true;
  }

  public void set(int value) {
    if (value < Integer.MAX_VALUE) top = value;
  }

  public void set_admitsGreatest(int value) {
    if (value > 300_000) top = value;
  }
}
