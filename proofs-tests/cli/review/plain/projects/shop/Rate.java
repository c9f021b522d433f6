// SPDX-License-Identifier: Apache-2.0
package shop;

public class Rate {
  public int days() {
    return 1;
  }
}
