// SPDX-License-Identifier: Apache-2.0
/** The keys have a bound, and callers can only pass keys of one type. */
public class Typed<T extends Comparable<T>> {
  private T low, high;

  public void add(T x) {
    if (x == null) return;
    if (low == null) {
      low = x;
      high = x;
    } else if (x.compareTo(low) < 0)
      low = x;
    else if (x.compareTo(high) > 0)
      high = x;
  }

  public boolean repOK() {
    return low == null ? high == null : high != null && low.compareTo(high) <= 0;
  }
}
