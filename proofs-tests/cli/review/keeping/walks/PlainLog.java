// SPDX-License-Identifier: Apache-2.0
// A log of numbers. The growth beyond 24 entries is wrong.
public class PlainLog {
  private Object[] items = new Object[24];
  private int size;

  public void add(int value) {
    if (size > items.length) items = java.util.Arrays.copyOf(items, 2 * size);
    items[size++] = value;
  }
}
