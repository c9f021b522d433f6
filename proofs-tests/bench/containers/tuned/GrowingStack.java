import java.util.Arrays;
import java.util.EmptyStackException;

public class GrowingStack<E> {
  private Object[] items = new Object[4];
  private int size;

  public boolean isEmpty() {
    return size == 0;
  }

  public void push(E item) {
    if (size == items.length) items = Arrays.copyOf(items, 2 * size);
    items[size++] = item;
  }

  @SuppressWarnings("unchecked")
  public E pop() {
    if (size == 0) throw new EmptyStackException();
    E item = (E) items[--size];
    items[size] = null;
    return item;
  }

  private void checkRep() {
    assert items != null && items.length > 0;
    assert 0 <= size && size <= items.length;
    for (int i = size; i < items.length; i++) assert items[i] == null;
  }
}
