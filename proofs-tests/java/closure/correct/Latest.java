public final class Latest<T> {
  private static final class Cell<T> { T item; Cell<T> prev, next; }

  private Cell<T> first, last;
  private int size;

  public void use(T item) {
    forget(item);
    Cell<T> cell = new Cell<>();
    cell.item = item;
    cell.next = first;
    if (size == 0) last = cell;
    else first.prev = cell;
    first = cell;
    size++;
    if (size > 3) unlink(last);
  }

  public void forget(T item) {
    if (item == null) throw new IllegalArgumentException();
    Cell<T> cell = first;
    while (cell != null && !cell.item.equals(item)) cell = cell.next;
    if (cell != null) unlink(cell);
  }

  private void unlink(Cell<T> cell) {
    if (cell == first) first = cell.next;
    else cell.prev.next = cell.next;
    if (cell == last) last = cell.prev;
    else cell.next.prev = cell.prev;
    size--;
  }
}
