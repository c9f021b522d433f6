// SPDX-License-Identifier: Apache-2.0
/** The constant of the enum keeps two private numbers in order. */
public enum Window {
  INSTANCE;
  private int low, high;
  public void set(int a, int b) {
    low = Math.min(a, b);
    high = Math.max(a, b);
  }
  boolean repOK() { return low <= high; }
}
