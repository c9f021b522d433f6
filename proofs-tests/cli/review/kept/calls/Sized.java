// SPDX-License-Identifier: Apache-2.0
/** The constructor makes an array of any size that is not negative. */
public class Sized {
  private final long[] data;
  private int size;

  public Sized(int capacity) {
    if (capacity < 0) throw new IllegalArgumentException();
    data = new long[capacity];
  }

  public void offer(long x) {
    if (size < data.length) data[size++] = x;
  }

  public boolean repOK() { return data != null && size >= 0 && size <= data.length; }
}
