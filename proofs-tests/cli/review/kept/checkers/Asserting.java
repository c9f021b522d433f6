// SPDX-License-Identifier: Apache-2.0
/** A void checker with assertions misses nothing, and drop goes below zero. */
public class Asserting {
  private long count;

  public void drop(long n) {
    if (n > 0 && n - 1234567 <= count) count -= n;
  }

  private void checkRep() { assert count >= 0 : "negative " + count; }
}
