// SPDX-License-Identifier: Apache-2.0
// Only this subclass keeps the array that it is given.
public class WrappedCells extends Cells {
  public void wrap(int[] a) { if (a != null && a.length > 0 && a[0] >= 0) data = a; }
}
