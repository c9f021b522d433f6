// SPDX-License-Identifier: Apache-2.0
// A class without a fault.
public class Half {
  public static int half(int n) { return n / 2; }
}
