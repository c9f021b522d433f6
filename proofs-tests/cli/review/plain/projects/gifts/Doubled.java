// SPDX-License-Identifier: Apache-2.0
package gifts;

public class Doubled extends shop.Fee {
  public int twice() {
    return 2 * units();
  }
}
