// SPDX-License-Identifier: Apache-2.0
/** The test lets NaN through, which the checker rejects. */
public class Doubles {
  private final double[] data = new double[200];
  private int size;

  public void add(double x, double y) {
    if (size < data.length && x >= 0 && y > 0) data[size++] = x / y;
  }

  public boolean repOK() {
    if (data == null || data.length != 200 || size < 0 || size > data.length) return false;
    for (int i = 0; i < size; i++)
      if (!(data[i] >= 0)) return false;
    return true;
  }
}
