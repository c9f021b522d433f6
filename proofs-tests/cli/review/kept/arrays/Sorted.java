// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** A sorted array that grows, with insertion and removal. */
public class Sorted {
  private int[] data = new int[2];
  private int size;

  public void add(int x) {
    if (size == data.length) data = Arrays.copyOf(data, 2 * size + 1);
    int i = size;
    while (i > 0 && data[i - 1] > x) {
      data[i] = data[i - 1];
      i--;
    }
    data[i] = x;
    size++;
  }

  public void removeAt(int i) {
    if (i < 0 || i >= size) throw new IndexOutOfBoundsException("index " + i);
    System.arraycopy(data, i + 1, data, i, size - i - 1);
    size--;
  }

  public boolean repOK() {
    if (data == null || size < 0 || size > data.length) return false;
    for (int i = 1; i < size; i++)
      if (data[i - 1] > data[i]) return false;
    return true;
  }
}
