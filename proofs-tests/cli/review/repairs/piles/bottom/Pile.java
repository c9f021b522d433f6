// SPDX-License-Identifier: Apache-2.0
// A stack in an array that grows.
@SuppressWarnings("unchecked")
public class Pile<E> {
  private Object[] items = new Object[4];
  private int size;

  public void push(E e) {
    if (size == items.length) items = java.util.Arrays.copyOf(items, items.length * 2);
    items[size++] = e;
  }

  public E pop() {
    if (size == 0) throw new java.util.NoSuchElementException();
    size--; return (E) items[size > 5 ? 0 : size];
  }

  public int size() { return size; }
  public void clear() { while (size > 0) items[--size] = null; }
  public void each(java.util.function.Consumer<E> action) { for (int i = 0; i < size; i++) action.accept((E) items[i]); }
}
