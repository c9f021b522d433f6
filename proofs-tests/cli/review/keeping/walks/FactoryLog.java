// SPDX-License-Identifier: Apache-2.0
// A log that comes from a factory. The growth beyond 24 entries is wrong.
public class FactoryLog {
  private Object[] items = new Object[24];
  private int size;

  private FactoryLog() {}

  public static FactoryLog create() {
    return new FactoryLog();
  }

  public void add(int value) {
    if (size > items.length) items = java.util.Arrays.copyOf(items, 2 * size);
    items[size++] = value;
  }
}
