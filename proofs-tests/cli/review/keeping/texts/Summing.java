// SPDX-License-Identifier: Apache-2.0
// The loop has no invariant, so the proof stays open.
public class Summing {
  //@ requires 0 <= n && n <= 1000;
  //@ ensures \result * 2 == n * (n + 1);
  public static int sum(int n) {
    int total = 0;
    for (int i = 1; i <= n; i++) total += i;
    return total;
  }
}
