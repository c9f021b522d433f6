// SPDX-License-Identifier: Apache-2.0
public class Rate {
  public static int of(int total, int days) { return total / days; }
}
