// SPDX-License-Identifier: Apache-2.0
// A log of constants. The growth beyond 24 entries is wrong.
public class EnumLog {
  private Object[] items = new Object[24];
  private int size;

  public enum Kind { IN, OUT }

  public void add(Kind value) {
    if (size > items.length) items = java.util.Arrays.copyOf(items, 2 * size);
    items[size++] = value;
  }
}
