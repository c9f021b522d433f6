// SPDX-License-Identifier: Apache-2.0
public class Range {
  private int low, high;

  public void include(int n) {
    if (n < low) low = n;
    if (n > high) high = n;
  }

  public void raiseLow(int n) {
    if (n > low && n <= high) low = n;
  }

  private boolean repOK() {
    return low <= high;
  }
}
