// SPDX-License-Identifier: Apache-2.0
// A class that cannot fail.
public class Plain {
  public static int of(int x) { return x / 2; }
}
