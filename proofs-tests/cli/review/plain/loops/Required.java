// SPDX-License-Identifier: Apache-2.0
/** The precondition rules out the numbers on which the loop would not end. */
public class Required {
  //@ requires n >= 0;
  public static int ones(int n) {
    int count = 0;
    while (n != 0) {
      count += n & 1;
      n >>= 1;
    }
    return count;
  }
}
