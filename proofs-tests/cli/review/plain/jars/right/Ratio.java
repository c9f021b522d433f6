// SPDX-License-Identifier: Apache-2.0
public class Ratio {
  public static int of(int n) {
    return n == 0 ? 0 : 100 / n;
  }
}
