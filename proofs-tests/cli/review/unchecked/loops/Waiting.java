// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;

/** Something outside the call ends each loop, or nothing is meant to. */
public class Waiting {
  private volatile boolean isOpen = true;
  private final AtomicBoolean isBusy = new AtomicBoolean(true);
  private boolean isDone;
  private int turns;

  public void close() { isOpen = false; isBusy.set(false); }
  public synchronized void finish() { isDone = true; }
  private synchronized boolean hasFinished() { return isDone; }

  public void onVolatile() { while (isOpen) turns++; }
  public void onAtomic() { while (isBusy.get()) turns++; }
  public void onLock() { while (!hasFinished()) turns++; }
  public void onInterrupt() { while (!Thread.currentThread().isInterrupted()) turns++; }
  public void onCallback(IntConsumer step) { while (step != null && !isDone) step.accept(1); }
  public void forEver() { while (true) turns++; }

  public void onClock() {
    long start = System.nanoTime();
    while (System.nanoTime() - start < 60_000_000_000L) turns++;
  }
}
