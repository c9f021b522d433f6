// SPDX-License-Identifier: Apache-2.0
package gifts;

public class Trial extends shop.Rate implements shop.Named {
  @Override
  public int days() {
    return 0;
  }

  public String name() {
    return "trial";
  }
}
