import java.util.function.Consumer;
import java.util.function.Predicate;

public final class Sieve<T> {
  private static final class Cell<T> { T item; Cell<T> next; }

  private Cell<T> first, last;
  private int size;

  public void add(T item) {
    Cell<T> cell = new Cell<>();
    cell.item = item;
    if (size == 0) first = cell;
    else last.next = cell;
    last = cell;
    size++;
  }

  public void removeIf(Predicate<T> test) {
    Cell<T> before = null;
    for (Cell<T> cell = first; cell != null; cell = cell.next) {
      if (test.test(cell.item)) {
        if (before == null) first = cell.next;
        else before.next = cell.next;
        size--;
      } else before = cell;
    }
    last = before;
  }

  public void forEach(Consumer<T> action) {
    Cell<T> cell = first;
    for (int i = 0; i < size; i++) {
      action.accept(cell.item);
      cell = cell.next;
    }
  }

  public boolean endsWith(Predicate<T> test) {
    return size > 0 && test.test(last.item);
  }
}
