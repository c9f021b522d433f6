import java.util.NoSuchElementException;

public final class Carousel<T> {
  private Object[] slots = new Object[4];
  private int head, size;

  public void add(T item) {
    if (size == slots.length) grow();
    slots[(head + size) % slots.length] = item;
    size++;
  }

  public int take() {
    if (size == 0) throw new NoSuchElementException();
    Object item = slots[head];
    slots[head] = null;
    head = head + 1 == slots.length ? 0 : head + 1;
    size--;
    return item.hashCode();
  }

  public int hashOfNewest() {
    if (size == 0) throw new NoSuchElementException();
    return slots[(head + size - 1) % slots.length].hashCode();
  }

  private void grow() {
    Object[] larger = new Object[size * 2];
    for (int i = 0; i < size; i++) larger[i] = slots[(head + i) % size];
    slots = larger;
    head = 0;
  }
}
