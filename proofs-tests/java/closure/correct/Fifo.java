import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.NoSuchElementException;

public final class Fifo<T> {
  private static final class Cell<T> { T item; Cell<T> next; }

  private Cell<T> first, last;
  private int size, changes;

  public void add(T item) {
    if (item == null) throw new IllegalArgumentException();
    Cell<T> cell = new Cell<>();
    cell.item = item;
    if (size == 0) first = cell;
    else last.next = cell;
    last = cell;
    size++;
    changes++;
  }

  public T take() {
    if (size == 0) throw new NoSuchElementException();
    T item = first.item;
    first = first.next;
    if (first == null) last = null;
    size--;
    changes++;
    return item;
  }

  public Iterator<T> iterator() { return new Cursor(); }

  private final class Cursor implements Iterator<T> {
    private Cell<T> before, at;
    private int index, seen = changes;

    public boolean hasNext() { return index < size; }

    public T next() {
      if (seen != changes) throw new ConcurrentModificationException();
      if (index >= size) throw new NoSuchElementException();
      if (at != null) before = at;
      at = before == null ? first : before.next;
      index++;
      return at.item;
    }

    public void remove() {
      if (seen != changes) throw new ConcurrentModificationException();
      if (at == null) throw new IllegalStateException();
      if (before == null) first = at.next;
      else before.next = at.next;
      if (last == at) last = before;
      at = null;
      index--;
      size--;
    }
  }
}
