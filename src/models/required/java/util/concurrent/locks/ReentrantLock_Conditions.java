// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.locks;

class ReentrantLock_Conditions {
  public Condition newCondition() { return new LoneCondition((ReentrantLock) (Object) this); }

  public boolean hasWaiters(Condition condition) {
    if (condition == null) throw new NullPointerException();
    if (!(condition instanceof LoneCondition lone) || lone.lock != (Object) this) throw new IllegalArgumentException("Not owner");
    lone.signal();
    return false;
  }
}
