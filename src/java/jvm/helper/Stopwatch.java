// SPDX-License-Identifier: Apache-2.0
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

/** Measures how long a thread runs or waits, without the time for which a busy machine gives it no processor. */
final class Stopwatch {
  static final int POLL_MILLIS = 20;
  /** Most calls end within BRIEF, and the classes that read processor time are slow to load. */
  private static final long MILLI = 1_000_000, BRIEF = 250 * MILLI;
  /** A thread that counts as running and gets no processor for so long waits in native code. */
  private static final long ASLEEP = 1000 * MILLI;

  private final Thread thread;
  private long polled = System.nanoTime(), progressed = polled, counted, waited, used = -1;

  Stopwatch(Thread thread) {
    this.thread = thread;
  }

  /** Returns the time so far. It samples the state of the thread, so it has to be called often. */
  long millis() {
    long now = System.nanoTime(), passed = now - polled, before = used;
    polled = now;
    used = counted < BRIEF ? -1 : processorTime();
    if (used < 0 || used != before) progressed = now;
    boolean waits = thread.getState() != Thread.State.RUNNABLE || now - progressed > ASLEEP;
    if (waits) waited += passed;
    counted += waits || before < 0 || used < 0 ? passed : Math.min(passed, used - before);
    return counted / MILLI;
  }

  /** Most of the time is that of the wall clock. */
  boolean hasMostlyWaited() {
    return 2 * waited > counted;
  }

  /** Includes garbage collection. Returns -1 if this JVM does not tell. */
  private long processorTime() {
    try {
      long all = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId());
      for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans())
        if (all >= 0) all += Math.max(collector.getCollectionTime(), 0) * MILLI;
      return all;
    } catch (LinkageError | RuntimeException | OutOfMemoryError unavailable) {
      return -1;
    }
  }
}
