// SPDX-License-Identifier: Apache-2.0
// A class that divides by its argument.
public class Ratio {
  public static int of(int by) { return 10 / by; }
}
