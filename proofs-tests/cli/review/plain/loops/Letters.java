// SPDX-License-Identifier: Apache-2.0
/** A byte never reaches 200. */
public class Letters {
  public static int sum(int step) {
    int sum = 0;
    for (byte b = 0; b < 200; b++) sum += step;
    return sum;
  }
}
