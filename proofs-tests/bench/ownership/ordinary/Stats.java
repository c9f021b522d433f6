public class Stats {
  private int count, min, max;

  public void add(int x) {
    if (count == Integer.MAX_VALUE) return;
    min = count == 0 ? x : Math.min(min, x);
    max = count == 0 ? x : Math.max(max, x);
    count++;
  }

  public void addAll(int[] values) {
    if (values == null) return;
    for (int x : values) add(x);
  }

  public int min() {
    if (count == 0) throw new java.util.NoSuchElementException();
    return min;
  }

  public Stats snapshot() {
    Stats s = new Stats();
    s.count = count;
    s.min = min;
    s.max = max;
    return s;
  }

  boolean valid() { return count >= 0 && min <= max; }
}
