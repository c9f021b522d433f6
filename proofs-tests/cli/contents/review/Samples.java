// SPDX-License-Identifier: Apache-2.0
/** A bounded stack of floating-point numbers in an array. */
public class Samples {
  private final double[] cells = new double[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean push(double x) {
    if (size == cells.length) return false;
    cells[size++] = x;
    return true;
  }

  public double pop() {
    if (size == 0) throw new IllegalStateException();
    return cells[--size];
  }
}
