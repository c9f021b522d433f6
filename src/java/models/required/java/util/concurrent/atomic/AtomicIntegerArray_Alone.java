// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.atomic;

/** With one thread, each access is a plain one. */
class AtomicIntegerArray_Alone {
  private int[] array;

  public final int get(int i) { return array[i]; }
  public final int getPlain(int i) { return get(i); }
  public final int getOpaque(int i) { return get(i); }
  public final int getAcquire(int i) { return get(i); }

  public final void set(int i, int x) { array[i] = x; }
  public final void lazySet(int i, int x) { set(i, x); }
  public final void setPlain(int i, int x) { set(i, x); }
  public final void setOpaque(int i, int x) { set(i, x); }
  public final void setRelease(int i, int x) { set(i, x); }

  public final int getAndSet(int i, int x) {
    int old = get(i);
    set(i, x);
    return old;
  }

  public final boolean compareAndSet(int i, int old, int x) {
    if (get(i) != old) return false;
    set(i, x);
    return true;
  }

  public final boolean weakCompareAndSet(int i, int old, int x) { return compareAndSet(i, old, x); }
  public final boolean weakCompareAndSetPlain(int i, int old, int x) { return compareAndSet(i, old, x); }
  public final boolean weakCompareAndSetVolatile(int i, int old, int x) { return compareAndSet(i, old, x); }
  public final int compareAndExchange(int i, int old, int x) { return compareAndSet(i, old, x) ? old : get(i); }

  public final int addAndGet(int i, int n) { return array[i] += n; }
  public final int getAndAdd(int i, int n) { return getAndSet(i, array[i] + n); }
  public final int getAndIncrement(int i) { return array[i]++; }
  public final int getAndDecrement(int i) { return array[i]--; }
  public final int incrementAndGet(int i) { return ++array[i]; }
  public final int decrementAndGet(int i) { return --array[i]; }
}
