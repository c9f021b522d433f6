// SPDX-License-Identifier: Apache-2.0
/** The singleton keeps two private numbers in order. */
public class Span {
  public static final Span INSTANCE = new Span();
  private Span() {}
  private int low, high;
  public void set(int a, int b) {
    low = Math.min(a, b);
    high = Math.max(a, b);
  }
  boolean repOK() { return low <= high; }
}
