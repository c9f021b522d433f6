import java.util.function.IntConsumer;

public class Progress {
  private static int instances;
  private final int total;
  private int done;

  public Progress(int total) {
    if (total <= 0) throw new IllegalArgumentException();
    this.total = total;
    instances++;
  }

  public void advance(int steps) {
    if (steps < 0 || steps > total - done) throw new IllegalArgumentException();
    done += steps;
  }

  public int percent() { return (int) (100L * done / total); }

  public void report(IntConsumer to) {
    if (to != null) to.accept(done);
  }

  boolean valid() { return total > 0 && done >= 0 && done <= total; }
}
