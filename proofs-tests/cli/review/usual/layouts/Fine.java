// SPDX-License-Identifier: Apache-2.0
package fine;

public class Fine {
  public static int one() { return 1; }
}
