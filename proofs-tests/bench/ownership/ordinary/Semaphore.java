public class Semaphore {
  private final int permits;
  private int taken;

  public Semaphore(int permits) {
    if (permits < 1) throw new IllegalArgumentException();
    this.permits = permits;
  }

  public boolean tryAcquire() {
    if (taken == permits) return false;
    taken++;
    return true;
  }

  public void release() {
    if (taken == 0) throw new IllegalStateException("nothing to release");
    taken--;
  }

  boolean valid() { return permits >= 1 && taken >= 0 && taken <= permits; }
}
