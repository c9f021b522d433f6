// SPDX-License-Identifier: Apache-2.0
import java.util.*;

/** A bounded list of java.util in an array. */
public class Items extends AbstractList<Object> {
  private final Object[] cells = new Object[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  /** @throws IllegalStateException if it is full */
  public boolean add(Object x) {
    if (size == cells.length) throw new IllegalStateException();
    cells[size++] = x;
    return true;
  }

  public Object get(int i) {
    if (i < 0 || i >= size) throw new IndexOutOfBoundsException();
    return cells[i];
  }

  public int size() { return size; }
}
