// SPDX-License-Identifier: Apache-2.0
package gifts;

public class Gift extends shop.Offer {
  @Override public int parts() { return 0; }
}
