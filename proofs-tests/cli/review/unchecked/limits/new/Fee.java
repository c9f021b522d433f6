// SPDX-License-Identifier: Apache-2.0
public class Fee {
  public static int of(int a, int b) { return thrice(a) - b; }

  private static int thrice(int a) { return 3 * a; }
}
