// SPDX-License-Identifier: Apache-2.0
import java.util.Comparator;

// A log that needs a comparator. The growth beyond 24 entries is wrong.
public class ComparingLog<T> {
  private Object[] items = new Object[24];
  private int size;
  private final Comparator<T> order;

  public ComparingLog(Comparator<T> order) {
    this.order = java.util.Objects.requireNonNull(order);
  }

  public void add(T value) {
    if (size > items.length) items = java.util.Arrays.copyOf(items, 2 * size);
    items[size++] = value;
  }
}
