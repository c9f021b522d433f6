// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** A generic stack with a copy constructor, whose elements leave. */
public class Slots<T> {
  private final Object[] data;
  private int size;

  public Slots() { data = new Object[2]; }

  public Slots(Slots<T> other) {
    if (other == null) throw new IllegalArgumentException();
    data = other.data.clone();
    size = other.size;
  }

  public void offer(T x) {
    if (x != null && size < 2) data[size++] = x;
  }

  public Object[] toArray() { return Arrays.copyOf(data, size); }

  public boolean repOK() {
    return data != null && data.getClass() == Object[].class && data.length == 2 && size >= 0
        && size <= 2 && (size == 0 || data[0] != null);
  }
}
