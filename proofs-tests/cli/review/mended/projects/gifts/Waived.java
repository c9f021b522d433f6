// SPDX-License-Identifier: Apache-2.0
package gifts;

public class Waived extends shop.Fee {
  public int other() { return 0; }
}
