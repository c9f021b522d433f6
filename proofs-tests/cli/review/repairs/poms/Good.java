// SPDX-License-Identifier: Apache-2.0
// A class without a fault.
public class Good {
  public static int one() { return 1; }
}
