// SPDX-License-Identifier: Apache-2.0
package shop;

public class Item {
  public int price = 1;
}
