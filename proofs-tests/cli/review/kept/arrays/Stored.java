// SPDX-License-Identifier: Apache-2.0
/** A large array is one of strings, so it refuses other objects. */
public class Stored {
  private Object[] data = new Object[200];
  private int size;

  public void reset() {
    data = new String[200];
    size = 0;
  }

  public void add(Object x) {
    if (x != null && size < data.length) data[size++] = x;
  }

  public boolean repOK() {
    if (data == null || data.length < 200 || size < 0 || size > data.length) return false;
    for (int i = 0; i < size; i++)
      if (data[i] == null) return false;
    return true;
  }
}
