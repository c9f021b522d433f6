// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.atomic;

/** With one thread, each access is a plain one. */
class AtomicBoolean_Alone {
  private int value;

  public final boolean get() { return value != 0; }
  public final boolean getPlain() { return get(); }
  public final boolean getOpaque() { return get(); }
  public final boolean getAcquire() { return get(); }

  public final void set(boolean x) { value = x ? 1 : 0; }
  public final void lazySet(boolean x) { set(x); }
  public final void setPlain(boolean x) { set(x); }
  public final void setOpaque(boolean x) { set(x); }
  public final void setRelease(boolean x) { set(x); }

  public final boolean getAndSet(boolean x) {
    boolean old = get();
    set(x);
    return old;
  }

  public final boolean compareAndSet(boolean old, boolean x) {
    if (get() != old) return false;
    set(x);
    return true;
  }

  public final boolean weakCompareAndSet(boolean old, boolean x) { return compareAndSet(old, x); }
  public final boolean weakCompareAndSetPlain(boolean old, boolean x) { return compareAndSet(old, x); }
  public final boolean weakCompareAndSetVolatile(boolean old, boolean x) { return compareAndSet(old, x); }
  public final boolean compareAndExchange(boolean old, boolean x) { return compareAndSet(old, x) ? old : get(); }
}
