// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.atomic;

/** With one thread, each access is a plain one. */
class AtomicReferenceArray_Alone {
  private Object[] array;

  public final Object get(int i) { return array[i]; }
  public final Object getPlain(int i) { return get(i); }
  public final Object getOpaque(int i) { return get(i); }
  public final Object getAcquire(int i) { return get(i); }

  public final void set(int i, Object x) { array[i] = x; }
  public final void lazySet(int i, Object x) { set(i, x); }
  public final void setPlain(int i, Object x) { set(i, x); }
  public final void setOpaque(int i, Object x) { set(i, x); }
  public final void setRelease(int i, Object x) { set(i, x); }

  public final Object getAndSet(int i, Object x) {
    Object old = get(i);
    set(i, x);
    return old;
  }

  public final boolean compareAndSet(int i, Object old, Object x) {
    if (get(i) != old) return false;
    set(i, x);
    return true;
  }

  public final boolean weakCompareAndSet(int i, Object old, Object x) { return compareAndSet(i, old, x); }
  public final boolean weakCompareAndSetPlain(int i, Object old, Object x) { return compareAndSet(i, old, x); }
  public final boolean weakCompareAndSetVolatile(int i, Object old, Object x) { return compareAndSet(i, old, x); }
  public final Object compareAndExchange(int i, Object old, Object x) { return compareAndSet(i, old, x) ? old : get(i); }
}
