// SPDX-License-Identifier: Apache-2.0
import java.util.EmptyStackException;

/** The refusal translates the exception of the array. */
public class Catching {
  private final int[] data = new int[3];
  private int size;

  public boolean isEmpty() { return size == 0; }

  public int peek() {
    try {
      return data[size - 1];
    } catch (ArrayIndexOutOfBoundsException e) {
      throw new EmptyStackException();
    }
  }

  public boolean repOK() { return data != null && size >= 0 && size <= data.length; }
}
