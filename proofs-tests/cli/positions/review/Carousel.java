// SPDX-License-Identifier: Apache-2.0
/** A ring buffer. Its loops have an index that goes round. */
public class Carousel {
  private int[] cells;
  private int head, size;

  public Carousel(int capacity) {
    cells = new int[Math.max(capacity, 1)];
  }

  boolean valid() {
    return cells != null && head >= 0 && head < cells.length && size >= 0 && size <= cells.length;
  }

  public void place(int first, int count) {
    if (first < 0 || first >= cells.length || count < 0 || count > cells.length) return;
    head = first;
    size = count;
  }

  public void wipe() {
    int i = (head + size) % cells.length;
    for (int k = size; k < cells.length; k++, i = (i + 1) % cells.length) cells[i] = 0;
  }

  public void wipe_startsPastEnd() {
    int i = head + size;
    for (int k = size; k < cells.length; k++, i = (i + 1) % cells.length) cells[i] = 0;
  }

  public boolean repeats() {
    int i = head + 1 == cells.length ? 0 : head + 1;
    for (int k = 1; k < size; k++) {
      if (cells[i] == cells[head]) return true;
      if (++i == cells.length) i = 0;
    }
    return false;
  }

  public boolean repeats_startsAtLength() {
    int i = head + 1;
    for (int k = 1; k < size; k++) {
      if (cells[i] == cells[head]) return true;
      if (++i == cells.length) i = 0;
    }
    return false;
  }

  public void count() {
    int end = (head + size) % cells.length, n = 0;
    for (int i = head; i != end; i = (i + 1) % cells.length) n++;
    size = n;
  }

  public void count_missesEnd() {
    if (size < 50) return;
    int end = head + size, n = 0;
    for (int i = head; i != end; i = (i + 1) % cells.length) n++;
    size = n;
  }

  public boolean hasBehind(int value) {
    int i = head;
    for (int k = 0; k < size; k++, i = i == 0 ? cells.length - 1 : i - 1)
      if (cells[i] == value) return true;
    return false;
  }

  public boolean hasBehind_goesNegative(int value) {
    int i = head;
    for (int k = 0; k < size; k++, i = (i - 1) % cells.length)
      if (cells[i] == value) return true;
    return false;
  }

  public int find(int value, int from) {
    if (from < 0 || from >= size) return -1;
    int i = (head + from) % cells.length;
    for (int k = from; k < size; k++, i = (i + 1) % cells.length)
      if (cells[i] == value) return k;
    return -1;
  }

  public int find_addsOffset(int value, int from) {
    if (from < 0 || from >= size) return -1;
    int i = head + from;
    for (int k = from; k < size; k++, i = (i + 1) % cells.length)
      if (cells[i] == value) return k;
    return -1;
  }
}
