// SPDX-License-Identifier: Apache-2.0
// A log that begins with a list. The growth beyond 24 entries is wrong.
public class ListedLog {
  private Object[] items = new Object[24];
  private int size;

  public ListedLog(java.util.List<Integer> tags) {
    java.util.Objects.requireNonNull(tags);
  }

  public void add(int value) {
    if (size > items.length) items = java.util.Arrays.copyOf(items, 2 * size);
    items[size++] = value;
  }
}
