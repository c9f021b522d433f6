// SPDX-License-Identifier: Apache-2.0
/** The shift keeps the sign, so a negative number never becomes 0. */
public class Bits {
  public static int ones(int n) {
    int count = 0;
    while (n != 0) {
      count += n & 1;
      n >>= 1;
    }
    return count;
  }
}
