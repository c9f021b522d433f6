// SPDX-License-Identifier: Apache-2.0
// A class that divides by its argument.
public class Faulty {
  public static int share(int by) { return 10 / by; }
}
