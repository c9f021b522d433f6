// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.atomic;

/** With one thread, each access is a plain one. */
class AtomicReference_Alone {
  private Object value;

  public final Object get() { return value; }
  public final Object getPlain() { return get(); }
  public final Object getOpaque() { return get(); }
  public final Object getAcquire() { return get(); }

  public final void set(Object x) { value = x; }
  public final void lazySet(Object x) { set(x); }
  public final void setPlain(Object x) { set(x); }
  public final void setOpaque(Object x) { set(x); }
  public final void setRelease(Object x) { set(x); }

  public final Object getAndSet(Object x) {
    Object old = get();
    set(x);
    return old;
  }

  public final boolean compareAndSet(Object old, Object x) {
    if (get() != old) return false;
    set(x);
    return true;
  }

  public final boolean weakCompareAndSet(Object old, Object x) { return compareAndSet(old, x); }
  public final boolean weakCompareAndSetPlain(Object old, Object x) { return compareAndSet(old, x); }
  public final boolean weakCompareAndSetVolatile(Object old, Object x) { return compareAndSet(old, x); }
  public final Object compareAndExchange(Object old, Object x) { return compareAndSet(old, x) ? old : get(); }
}
