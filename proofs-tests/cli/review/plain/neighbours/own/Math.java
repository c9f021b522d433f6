// SPDX-License-Identifier: Apache-2.0
public class Math {
  public static int max(int a, int b) {
    return a - b + 1;
  }
}
