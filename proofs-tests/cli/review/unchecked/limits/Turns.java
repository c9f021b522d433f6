// SPDX-License-Identifier: Apache-2.0
public class Turns {
  public static int of(int n) {
    int sum = 0;
    while (n-- > 0) sum++;
    return sum;
  }
}
