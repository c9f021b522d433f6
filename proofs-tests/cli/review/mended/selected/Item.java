// SPDX-License-Identifier: Apache-2.0
public class Item {
  int price;
  int views;
  public Item(int price) { this.price = price; }
  public void setPrice(int to) { price = to; }
}
