// SPDX-License-Identifier: Apache-2.0
import java.util.function.IntSupplier;

/** A list whose methods seem only to read. */
public class Beacon {
  static final class Flash {
    Flash next;
  }

  static final class Tuning {
    static {
      most = 10;
    }

    private Tuning() {}

    static int step() {
      return 1;
    }
  }

  /** Changes a private field of the beacon. */
  public final class Dimmer {
    public void switchOff() {
      period = 0;
    }
  }

  private final class Shutter implements AutoCloseable {
    int count() {
      return size;
    }

    @Override
    public void close() {
      if (size > 50) size--;
    }
  }

  private static int most = Integer.MAX_VALUE;

  private Flash first;
  private int size, period = 1;

  boolean valid() {
    int n = 0;
    for (Flash f = first; f != null; f = f.next)
      if (++n > size) return false;
    return n == size && size <= most;
  }

  public void add() {
    if (size >= most) return;
    Flash f = new Flash();
    f.next = first;
    first = f;
    size++;
  }

  public Dimmer dimmer() {
    return new Dimmer();
  }

  public int step() {
    return size > 50 ? 1 : 0;
  }

  public int step_startsClassThatWrites() {
    return size > 50 ? Tuning.step() : 0;
  }

  public int rate() {
    return size > 50 && period != 0 ? size / period : 0;
  }

  public int rate_forgetsInnerWriter() {
    return size > 50 ? size / period : 0;
  }

  public int count() {
    return new Shutter().count();
  }

  public int count_closesWritingResource() {
    try (Shutter shutter = new Shutter()) {
      return shutter.count();
    }
  }

  public long energy(int index) {
    if (index < 0) throw new IllegalArgumentException();
    return (long) size << 25;
  }

  public long energy_overflowsBesideRefusal(int index) {
    if (index < 0) throw new IllegalArgumentException();
    IntSupplier exact = () -> Math.multiplyExact(size, 1 << 25);
    return exact.getAsInt();
  }

  private static int even(Flash f) {
    return f == null ? 0 : 1 + odd(f.next);
  }

  private static int odd(Flash f) {
    return f == null ? 0 : even(f.next);
  }

  public int pairs() {
    int n = 0;
    for (Flash f = first; f != null; f = f.next) n++;
    return (n + 1) / 2;
  }

  public int pairs_recursesInTurns() {
    return even(first);
  }
}
