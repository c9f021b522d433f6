import java.util.AbstractList;

// A list of at most four elements. The test plants a fault by giving FAULT its number.
public final class Row extends AbstractList<Object> {
  private static final byte FAULT = 0;

  private final Object[] cells = new Object[4];
  private int size;

  boolean repOK() {
    return size >= 0 && size <= cells.length;
  }

  @Override public int size() {
    return size;
  }

  @Override public Object get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    return cells[index];
  }

  /** @throws IllegalStateException if it is full */
  @Override public boolean add(Object element) {
    if (size == cells.length) throw new IllegalStateException();
    cells[size++] = element;
    return true;
  }

  @Override public Object set(int index, Object element) {
    Object old = get(index);
    cells[index] = element;
    return FAULT == 1 ? element : old;
  }
}
