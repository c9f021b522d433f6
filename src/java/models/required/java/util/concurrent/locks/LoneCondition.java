// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.locks;

import java.io.Serializable;
import java.util.Date;
import java.util.concurrent.TimeUnit;

/** With one thread, a signal wakes nobody. Waiting is unsupported. */
@SuppressWarnings("serial")
final class LoneCondition implements Condition, Serializable {
  final ReentrantLock_Conditions lock;

  LoneCondition(ReentrantLock_Conditions lock) { this.lock = lock; }

  public void signal() {
    if (!lock.isHeld()) throw new IllegalMonitorStateException();
  }

  public void signalAll() { signal(); }

  public native void await();
  public native boolean await(long time, TimeUnit unit);
  public native long awaitNanos(long nanos);
  public native void awaitUninterruptibly();
  public native boolean awaitUntil(Date deadline);
}
