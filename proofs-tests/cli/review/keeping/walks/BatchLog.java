// SPDX-License-Identifier: Apache-2.0
// A log that takes lists. The growth beyond 24 entries is wrong.
public class BatchLog {
  private Object[] items = new Object[24];
  private int size;

  public void add(java.util.List<Integer> batch) {
    if (size > items.length) items = java.util.Arrays.copyOf(items, 2 * size);
    items[size++] = batch;
  }
}
