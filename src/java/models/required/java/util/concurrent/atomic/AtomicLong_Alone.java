// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.atomic;

/** With one thread, each access is a plain one. */
class AtomicLong_Alone {
  private long value;

  public final long get() { return value; }
  public final long getPlain() { return get(); }
  public final long getOpaque() { return get(); }
  public final long getAcquire() { return get(); }

  public final void set(long x) { value = x; }
  public final void lazySet(long x) { set(x); }
  public final void setPlain(long x) { set(x); }
  public final void setOpaque(long x) { set(x); }
  public final void setRelease(long x) { set(x); }

  public final long getAndSet(long x) {
    long old = get();
    set(x);
    return old;
  }

  public final boolean compareAndSet(long old, long x) {
    if (get() != old) return false;
    set(x);
    return true;
  }

  public final boolean weakCompareAndSet(long old, long x) { return compareAndSet(old, x); }
  public final boolean weakCompareAndSetPlain(long old, long x) { return compareAndSet(old, x); }
  public final boolean weakCompareAndSetVolatile(long old, long x) { return compareAndSet(old, x); }
  public final long compareAndExchange(long old, long x) { return compareAndSet(old, x) ? old : get(); }

  public final long addAndGet(long n) { return value += n; }
  public final long getAndAdd(long n) { return getAndSet(value + n); }
  public final long getAndIncrement() { return value++; }
  public final long getAndDecrement() { return value--; }
  public final long incrementAndGet() { return ++value; }
  public final long decrementAndGet() { return --value; }
}
