// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.atomic;

/** With one thread, each access is a plain one. */
class AtomicLongArray_Alone {
  private long[] array;

  public final long get(int i) { return array[i]; }
  public final long getPlain(int i) { return get(i); }
  public final long getOpaque(int i) { return get(i); }
  public final long getAcquire(int i) { return get(i); }

  public final void set(int i, long x) { array[i] = x; }
  public final void lazySet(int i, long x) { set(i, x); }
  public final void setPlain(int i, long x) { set(i, x); }
  public final void setOpaque(int i, long x) { set(i, x); }
  public final void setRelease(int i, long x) { set(i, x); }

  public final long getAndSet(int i, long x) {
    long old = get(i);
    set(i, x);
    return old;
  }

  public final boolean compareAndSet(int i, long old, long x) {
    if (get(i) != old) return false;
    set(i, x);
    return true;
  }

  public final boolean weakCompareAndSet(int i, long old, long x) { return compareAndSet(i, old, x); }
  public final boolean weakCompareAndSetPlain(int i, long old, long x) { return compareAndSet(i, old, x); }
  public final boolean weakCompareAndSetVolatile(int i, long old, long x) { return compareAndSet(i, old, x); }
  public final long compareAndExchange(int i, long old, long x) { return compareAndSet(i, old, x) ? old : get(i); }

  public final long addAndGet(int i, long n) { return array[i] += n; }
  public final long getAndAdd(int i, long n) { return getAndSet(i, array[i] + n); }
  public final long getAndIncrement(int i) { return array[i]++; }
  public final long getAndDecrement(int i) { return array[i]--; }
  public final long incrementAndGet(int i) { return ++array[i]; }
  public final long decrementAndGet(int i) { return --array[i]; }
}
