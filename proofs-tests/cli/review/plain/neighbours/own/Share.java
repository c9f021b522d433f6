// SPDX-License-Identifier: Apache-2.0
public class Share {
  public static int of(int n) {
    return n / Math.max(1, 2);
  }
}
