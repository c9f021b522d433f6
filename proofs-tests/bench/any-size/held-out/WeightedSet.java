// SPDX-License-Identifier: Apache-2.0
/** A weight-balanced set of comparable elements, with the parameters 3 and 2. It ignores null. */
public class WeightedSet<E extends Comparable<E>> {
  private static final int DELTA = 3;
  private static final int GAMMA = 2;

  private static class Bin<E> {
    E element;
    int size = 1;
    Bin<E> left, right;

    Bin(E element) {
      this.element = element;
    }
  }

  private Bin<E> root;

  public boolean valid() {
    return isOrdered(root, null, null) && isBalanced(root) && hasRightSizes(root);
  }

  private boolean isOrdered(Bin<E> t, E min, E max) {
    if (t == null) {
      return true;
    }
    return t.element != null
        && (min == null || min.compareTo(t.element) < 0)
        && (max == null || max.compareTo(t.element) > 0)
        && isOrdered(t.left, min, t.element)
        && isOrdered(t.right, t.element, max);
  }

  private boolean isBalanced(Bin<E> t) {
    return t == null
        || !tooHeavy(t.left, t.right) && !tooHeavy(t.right, t.left) && isBalanced(t.left) && isBalanced(t.right);
  }

  private boolean hasRightSizes(Bin<E> t) {
    return t == null || hasRightSizes(t.left) && hasRightSizes(t.right) && t.size == size(t.left) + size(t.right) + 1;
  }

  private static int size(Bin<?> t) {
    return t == null ? 0 : t.size;
  }

  private static boolean tooHeavy(Bin<?> a, Bin<?> b) {
    return size(a) + 1 > DELTA * (size(b) + 1);
  }

  /** Returns whether the set has changed. */
  public boolean add(E element) {
    int before = size(root);
    if (element != null) {
      root = insert(root, element);
    }
    return size(root) != before;
  }

  /** Returns whether the set has changed. */
  public boolean remove(E element) {
    int before = size(root);
    if (element != null) {
      root = delete(root, element);
    }
    return size(root) != before;
  }

  private Bin<E> insert(Bin<E> t, E element) {
    if (t == null) {
      return new Bin<>(element);
    }
    int order = element.compareTo(t.element);
    if (order == 0) {
      return t;
    }
    return order < 0 ? balance(insert(t.left, element), t, t.right) : balance(t.left, t, insert(t.right, element));
  }

  private Bin<E> delete(Bin<E> t, E element) {
    if (t == null) {
      return null;
    }
    int order = element.compareTo(t.element);
    if (order < 0) {
      return balance(delete(t.left, element), t, t.right);
    } else if (order > 0) {
      return balance(t.left, t, delete(t.right, element));
    } else if (t.right == null) {
      return t.left;
    }
    Bin<E> least = t.right;
    while (least.left != null) {
      least = least.left;
    }
    t.element = least.element;
    return balance(t.left, t, deleteLeast(t.right));
  }

  private Bin<E> deleteLeast(Bin<E> t) {
    return t.left == null ? t.right : balance(deleteLeast(t.left), t, t.right);
  }

  private Bin<E> balance(Bin<E> l, Bin<E> t, Bin<E> r) {
    if (tooHeavy(r, l)) {
      Bin<E> inner = r.left;
      if (size(inner) + 1 < GAMMA * (size(r.right) + 1)) {
        return link(link(l, t, inner), r, r.right);
      }
      return link(link(l, t, inner.left), inner, link(inner.right, r, r.right));
    }
    if (tooHeavy(l, r)) {
      Bin<E> inner = l.right;
      if (size(inner) + 1 < GAMMA * (size(l.left) + 1)) {
        return link(l.left, l, link(inner, t, r));
      }
      return link(link(l.left, l, inner.left), inner, link(inner.right, t, r));
    }
    return link(l, t, r);
  }

  private Bin<E> link(Bin<E> l, Bin<E> t, Bin<E> r) {
    t.left = l;
    t.right = r;
    t.size = size(l) + size(r) + 1;
    return t;
  }
}
