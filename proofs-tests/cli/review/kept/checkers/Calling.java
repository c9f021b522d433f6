// SPDX-License-Identifier: Apache-2.0
/** Each method calls the void checker, as a course on software construction teaches. */
public class Calling {
  private int low, high;

  public Calling(int low, int high) {
    if (low > high) throw new IllegalArgumentException();
    this.low = low;
    this.high = high;
    checkRep();
  }

  public void widen(int x) {
    low = Math.min(low, x);
    high = Math.max(high, x);
    checkRep();
  }

  private void checkRep() {
    if (low > high) throw new IllegalStateException("low above high");
  }
}
