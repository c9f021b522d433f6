public final class Steps {
  private static final int LENGTH = 8;
  private final long[] widths = new long[LENGTH];

  public void widen(int step) {
    if (step < 0 || step >= widths.length) throw new IllegalArgumentException();
    widths[step] = step + 1;
  }

  public long fits(int step) {
    if (step < 0 || step >= widths.length) throw new IllegalArgumentException();
    if (widths[step] == 0) return 0;
    return 1000 / widths[step];
  }

  public long rest(int step) {
    if (step < 0 || step >= widths.length) throw new IllegalArgumentException();
    return 1000 % (widths[step] + 1);
  }
}
