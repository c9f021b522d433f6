public class Meter {
  private int total, readings;

  public void read(int value) { total += value; readings++; }

  public int mean() { return total / readings; }

  public static int last(int[] values) { return values[values.length - 1]; }
}
