// SPDX-License-Identifier: Apache-2.0
/** The index is a byte, which wraps in an array of 200 cells. */
public class Bytes {
  private final int[] data = new int[200];
  private int size;

  public void fill() {
    for (int i = 0; i < size; i++) data[(byte) i] = 1;
  }

  public void grow() {
    if (size < data.length) data[size++] = 0;
  }

  public boolean repOK() {
    if (data == null || data.length != 200 || size < 0 || size > data.length) return false;
    for (int i = 0; i < size; i++)
      if (data[i] < 0) return false;
    return true;
  }
}
