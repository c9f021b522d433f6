public class Histogram {
  private final int[] bins;

  public Histogram(int size) {
    if (size < 1 || size > 1000) throw new IllegalArgumentException();
    bins = new int[size];
  }

  public void count(int bin) {
    if (bin < 0 || bin >= bins.length) throw new IllegalArgumentException();
    if (bins[bin] < Integer.MAX_VALUE) bins[bin]++;
  }

  public void clear() { java.util.Arrays.fill(bins, 0); }

  public void copyInto(int[] out) {
    for (int i = 0; out != null && i < out.length && i < bins.length; i++) out[i] = bins[i];
  }

  boolean valid() {
    if (bins == null || bins.length == 0) return false;
    for (int n : bins) if (n < 0) return false;
    return true;
  }
}
