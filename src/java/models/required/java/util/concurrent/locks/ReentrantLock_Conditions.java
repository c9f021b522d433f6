// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.locks;

class ReentrantLock_Conditions {
  /** A subclass cannot override this, as it can isHeldByCurrentThread. */
  final native boolean isHeld();

  public Condition newCondition() { return new LoneCondition(this); }

  public boolean hasWaiters(Condition condition) {
    if (condition == null) throw new NullPointerException();
    if (!(condition instanceof LoneCondition lone)) throw new IllegalArgumentException("not owner");
    if (lone.lock != this) throw new IllegalArgumentException("Not owner");
    lone.signal();
    return false;
  }
}
