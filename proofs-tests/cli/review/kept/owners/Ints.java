// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** New objects share one empty array. */
public class Ints {
  private static final int[] EMPTY = {};
  private int[] data = EMPTY;
  private int size;

  public void clear() {
    data = EMPTY;
    size = 0;
  }

  public void reserve() {
    if (data.length == 0) data = new int[4];
  }

  public void offer(int value) {
    if (size < data.length) data[size++] = value;
  }

  public int[] toArray() { return Arrays.copyOf(data, size); }

  public boolean repOK() { return data != null && size >= 0 && size <= data.length; }
}
