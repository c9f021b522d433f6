// SPDX-License-Identifier: Apache-2.0
// A log that grows as it should, and refuses a bad index.
public class GrowingLog {
  private int[] items = new int[24];
  private int size;

  public void add(int value) {
    if (size == items.length) items = java.util.Arrays.copyOf(items, 2 * size);
    items[size++] = value;
  }

  public int get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    return items[index];
  }

  public int pop() {
    if (size == 0) throw new IllegalStateException("empty");
    return items[--size];
  }
}
