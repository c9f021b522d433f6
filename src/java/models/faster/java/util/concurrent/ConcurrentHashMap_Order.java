// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent;

import java.util.HeapsumOrder;
import java.util.HeapsumWalk;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap.Node;

/** Each iteration of a ConcurrentHashMap is a Traverser, which follows a HeapsumWalk if there is one. */
abstract class ConcurrentHashMap_Order<K, V> extends ConcurrentHashMap_Numbered<K, V> {
  static class Traverser<K, V> {
    Node<K, V>[] tab;
    Node<K, V> next;
    int index, baseIndex, baseLimit, baseSize;
    HeapsumWalk walk$;

    public Traverser(Node<K, V>[] table, int size, int first, int limit) {
      tab = table;
      baseSize = size;
      baseIndex = index = first;
      baseLimit = limit;
      if (first > 0 && HeapsumOrder.isOpen(this)) HeapsumOrder.unknownWalk();
      if (lastRead$ != null) walk$ = lastRead$.numbering().walk(lastRead$);
    }

    private native Node<K, V> original$advance();

    @SuppressWarnings("unchecked")
    final Node<K, V> advance() { return walk$ == null ? original$advance() : (next = (Node<K, V>) walk$.next()); }
  }

  private native boolean original$containsValue(Object value);
  private native int original$hashCode();
  private native void original$putAll(Map<? extends K, ? extends V> from);

  public native boolean equals(Object other);

  public boolean containsValue(Object value) {
    read$table();
    Object before = HeapsumOrder.hide(this);
    try {
      return original$containsValue(value);
    } finally {
      HeapsumOrder.restore(before);
    }
  }

  public int hashCode() {
    read$table();
    Object before = HeapsumOrder.hide(this);
    try {
      return original$hashCode();
    } finally {
      HeapsumOrder.restore(before);
    }
  }

  public void putAll(Map<? extends K, ? extends V> from) {
    Object before = HeapsumOrder.hide(from);
    try {
      original$putAll(from);
    } finally {
      HeapsumOrder.restore(before);
    }
  }
}
