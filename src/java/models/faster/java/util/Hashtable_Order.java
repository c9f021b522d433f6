// SPDX-License-Identifier: Apache-2.0
package java.util;

import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** The iterations of a Hashtable follow a HeapsumWalk, if there is one. */
@SuppressWarnings("unchecked")
abstract class Hashtable_Order<K, V> extends Hashtable_Numbered<K, V> {
  private static final int KEYS = 0, VALUES = 1;

  class Enumerator<T> {
    Entry lastReturned;
    int type;
    HeapsumWalk walk$;

    private native boolean original$hasMoreElements();
    private native T original$nextElement();

    public boolean hasMoreElements() { return walk$ == null ? original$hasMoreElements() : walk$.hasNext(); }

    public T nextElement() {
      if (walk$ == null) return original$nextElement();
      Entry e = (Entry) walk$.next();
      if (e == null) throw new NoSuchElementException("Hashtable Enumerator");
      lastReturned = e;
      return (T) (type == KEYS ? e.key : type == VALUES ? e.getValue() : e);
    }
  }

  private native <T> Enumeration<T> original$getEnumeration(int type);
  private native <T> Iterator<T> original$getIterator(int type);
  private native void original$forEach(BiConsumer<? super K, ? super V> action);
  private native void original$replaceAll(BiFunction<? super K, ? super V, ? extends V> function);
  private native boolean original$equals(Object other);

  private HeapsumWalk walk() {
    read$table();
    return numbering().walk(this);
  }

  private <T> T started(T iteration) {
    if (iteration instanceof Hashtable_Order<?, ?>.Enumerator<?> enumerator) enumerator.walk$ = walk();
    return iteration;
  }

  private <T> Enumeration<T> getEnumeration(int type) { return started(original$getEnumeration(type)); }

  private <T> Iterator<T> getIterator(int type) { return started(original$getIterator(type)); }

  private Entry nextUnlessModified(HeapsumWalk walk, int modCountBefore) {
    if (modCount != modCountBefore) throw new ConcurrentModificationException();
    return (Entry) walk.next();
  }

  public void forEach(BiConsumer<? super K, ? super V> action) {
    HeapsumWalk walk = action == null ? null : walk();
    int before = modCount;
    if (walk == null) original$forEach(action);
    else for (Entry e; (e = nextUnlessModified(walk, before)) != null; ) action.accept((K) e.key, (V) e.getValue());
  }

  public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
    HeapsumWalk walk = function == null ? null : walk();
    int before = modCount;
    if (walk == null) original$replaceAll(function);
    else for (Entry e; (e = nextUnlessModified(walk, before)) != null; ) e.setValue(function.apply((K) e.key, (V) e.getValue()));
  }

  public native int hashCode();

  public boolean equals(Object other) {
    Object before = HeapsumOrder.hide(this);
    try {
      return original$equals(other);
    } finally {
      HeapsumOrder.restore(before);
    }
  }
}
