// SPDX-License-Identifier: Apache-2.0
package java.util;

/** The operations whose results do not depend on an order. */
abstract class HashSet_Order<E> extends AbstractSet<E> {
  HashMap<E, Object> map;

  /** A subclass may keep the order in which its methods are called. */
  private Object unlessSubclass(Object source) { return (Object) getClass() == HashSet.class ? source : null; }

  public boolean addAll(Collection<? extends E> from) {
    Object before = HeapsumOrder.hide(unlessSubclass(from));
    try {
      return super.addAll(from);
    } finally {
      HeapsumOrder.restore(before);
    }
  }

  public boolean containsAll(Collection<?> other) {
    Object before = HeapsumOrder.hide(unlessSubclass(other));
    try {
      return super.containsAll(other);
    } finally {
      HeapsumOrder.restore(before);
    }
  }

  public boolean retainAll(Collection<?> other) {
    Object before = HeapsumOrder.hide(other instanceof HashSet_Order<?> set ? set.unlessSubclass(this) : null);
    try {
      return super.retainAll(other);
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

  /** Set.copyOf gives the elements an order of its own. */
  final Object[] toUnorderedArray() {
    Object before = HeapsumOrder.hide(this);
    try {
      return toArray();
    } finally {
      HeapsumOrder.restore(before);
    }
  }
}
