// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.atomic;

/** With one thread, each access is a plain one. */
class AtomicInteger_Alone {
  private int value;

  public final int get() { return value; }
  public final int getPlain() { return get(); }
  public final int getOpaque() { return get(); }
  public final int getAcquire() { return get(); }

  public final void set(int x) { value = x; }
  public final void lazySet(int x) { set(x); }
  public final void setPlain(int x) { set(x); }
  public final void setOpaque(int x) { set(x); }
  public final void setRelease(int x) { set(x); }

  public final int getAndSet(int x) {
    int old = get();
    set(x);
    return old;
  }

  public final boolean compareAndSet(int old, int x) {
    if (get() != old) return false;
    set(x);
    return true;
  }

  public final boolean weakCompareAndSet(int old, int x) { return compareAndSet(old, x); }
  public final boolean weakCompareAndSetPlain(int old, int x) { return compareAndSet(old, x); }
  public final boolean weakCompareAndSetVolatile(int old, int x) { return compareAndSet(old, x); }
  public final int compareAndExchange(int old, int x) { return compareAndSet(old, x) ? old : get(); }

  public final int addAndGet(int n) { return value += n; }
  public final int getAndAdd(int n) { return getAndSet(value + n); }
  public final int getAndIncrement() { return value++; }
  public final int getAndDecrement() { return value--; }
  public final int incrementAndGet() { return ++value; }
  public final int decrementAndGet() { return --value; }
}
