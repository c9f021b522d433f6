// SPDX-License-Identifier: Apache-2.0
/** A set that takes over the keys of another. */
public class Keys {
  private static final class Cell { int key; Cell next; }
  private Cell first;
  private int size;

  public boolean has(int key) {
    for (Cell at = first; at != null; at = at.next) if (at.key == key) return true;
    return false;
  }

  public void add(int key) {
    if (has(key)) return;
    Cell cell = new Cell();
    cell.key = key;
    cell.next = first;
    first = cell;
    size++;
  }

  public void addAll(Keys other) {
    int before = size;
    for (Cell at = other.first; at != null; at = at.next) add(at.key);
  }

  public int size() { return size; }
}
