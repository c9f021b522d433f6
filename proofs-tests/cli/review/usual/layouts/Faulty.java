// SPDX-License-Identifier: Apache-2.0
package faulty;

public class Faulty {
  public static int share(int n) { return 100 / n; }
}
