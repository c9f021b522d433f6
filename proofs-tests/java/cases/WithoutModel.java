// waits safe; nativeCall inconclusive; nativeOverride inconclusive; printed inconclusive; bySuper inconclusive
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** A method without a model ends the paths that call it, and no other method runs in its place. */
class WithoutModel {
  /** The model of a condition has native methods, which end a path only if it calls them. */
  static Integer waits() {
    BlockingQueue<Integer> queue = new ArrayBlockingQueue<>(1);
    queue.add(1);
    try {
      return queue.poll(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      return null;
    }
  }

  private static class Quiet implements Runnable {
    @Override
    public void run() {}
  }

  private static final class Native implements Runnable {
    @Override
    public native void run();
  }

  private static final class NativeOverride extends Quiet {
    @Override
    public native void run();
  }

  static void nativeCall() {
    Runnable task = new Native();
    task.run();
  }

  static void nativeOverride() {
    Quiet task = new NativeOverride();
    task.run();
  }

  /** The JDK's println calls write, so both methods divide by zero. */
  static final class Tee extends java.io.PrintStream {
    int parts;

    Tee() { super(System.out); }

    @Override
    public void write(byte[] bytes, int offset, int length) { parts = 0; }

    int printed() {
      parts = 1;
      println("a");
      return 1 / parts;
    }

    int bySuper() {
      parts = 1;
      super.println("a");
      return 1 / parts;
    }
  }
}
