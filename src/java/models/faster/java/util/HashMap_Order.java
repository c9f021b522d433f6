// SPDX-License-Identifier: Apache-2.0
package java.util;

/** The operations whose results do not depend on an order. */
abstract class HashMap_Order<K, V> extends AbstractMap<K, V> {
  abstract class KeySet extends AbstractSet<K> {
    final Object owner() { return HashMap_Order.this; }

    public boolean containsAll(Collection<?> other) {
      Object before = HeapsumOrder.hide(other);
      try {
        return super.containsAll(other);
      } finally {
        HeapsumOrder.restore(before);
      }
    }
  }

  public boolean equals(Object other) {
    Object before = HeapsumOrder.hide(other instanceof HashMap_Entries<?, ?> map && map.isLinked() ? null : this);
    try {
      return super.equals(other);
    } finally {
      HeapsumOrder.restore(before);
    }
  }

  public int hashCode() {
    Object before = HeapsumOrder.hide(this);
    try {
      return super.hashCode();
    } finally {
      HeapsumOrder.restore(before);
    }
  }
}
