// tried violation 24; oneLogger violation 30; twoLoggers safe; oneVariable safe; wrongBytes safe; wrongCopy safe
import java.util.Arrays;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Logger;

/** Each verdict rests on a detail in which a model must follow the JDK. */
class LikeTheJdk {
  private static final class Counted extends ReentrantLock {
    private static final long serialVersionUID = 1;
    int entries;

    @Override
    public void lock() {
      super.lock();
      entries++;
    }
  }

  /** tryLock does not call lock. */
  static int tried(int n) {
    Counted lock = new Counted();
    lock.tryLock();
    lock.unlock();
    return 1000 / (n * 7 - 864199 | lock.entries);
  }

  static int oneLogger(int n) {
    Logger first = Logger.getLogger("app");
    int others = first == Logger.getLogger("app") ? 0 : 1;
    return 1000 / (n * 7 - 864199 | others);
  }

  static void twoLoggers() { assert Logger.getLogger("a") != Logger.getLogger("b"); }

  static int oneVariable() { return System.getenv("REGION") != null ? System.getenv("REGION").length() : 0; }

  static boolean wrongBytes(int count) {
    try {
      return new String(new byte[2], 0, count).isEmpty();
    } catch (IndexOutOfBoundsException e) {
      return e.getMessage().isEmpty();
    }
  }

  static boolean wrongCopy() {
    try {
      return Arrays.copyOfRange(new String[2], 2, 1).length == 0;
    } catch (IllegalArgumentException e) {
      return e.getMessage().isEmpty();
    }
  }
}
