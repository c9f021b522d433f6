import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.function.Consumer;

public final class Shelf<T> {
  private Object[] items = new Object[2];
  private int size;

  public void push(T item) {
    if (size == items.length) items = Arrays.copyOf(items, size * 2);
    items[size] = item;
    size++;
  }

  public void drop() {
    if (size == 0) throw new NoSuchElementException();
    size--;
    items[size] = null;
  }

  public void removeAt(int index) {
    if (index < 0 || index >= size) throw new IllegalArgumentException();
    for (int i = index; i + 1 < size; i++) items[i] = items[i + 1];
    drop();
  }

  public void forEach(Consumer<Object> action) {
    for (int i = 0; i < size; i++) action.accept(items[i]);
  }
}
