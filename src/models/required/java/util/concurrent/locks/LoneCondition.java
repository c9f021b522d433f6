// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.locks;

import java.util.Date;
import java.util.concurrent.TimeUnit;

/** With one thread, a signal wakes nobody. Waiting is unsupported. */
final class LoneCondition implements Condition {
  final ReentrantLock lock;

  LoneCondition(ReentrantLock lock) { this.lock = lock; }

  public void signal() {
    if (!lock.isHeldByCurrentThread()) throw new IllegalMonitorStateException();
  }

  public void signalAll() { signal(); }

  public native void await();
  public native boolean await(long time, TimeUnit unit);
  public native long awaitNanos(long nanos);
  public native void awaitUninterruptibly();
  public native boolean awaitUntil(Date deadline);
}
