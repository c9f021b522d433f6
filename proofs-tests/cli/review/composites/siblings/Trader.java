// SPDX-License-Identifier: Apache-2.0
// A trader whose deals give their two parties through separate interfaces.
public class Trader {
  interface Sale { Trader seller(); void price(int p); }
  interface Purchase { Trader buyer(); int price(); }
  static class Quote { Trader seller; int price; public Trader seller() { return seller; } public int price() { return price; } public void price(int p) { price = p; } }
  static final class Deal extends Quote implements Sale, Purchase { Trader buyer; public Trader buyer() { return buyer; } }
  private Sale sale;
  private Purchase purchase;
  private int cash;
  public boolean valid() {
    return (sale == null || sale.seller() == this) && (purchase == null || (purchase.buyer() == this && purchase.price() <= cash));
  }
  public void ask(int p) { if (sale != null && p <= cash) sale.price(p); }
  public void earn(int to) { if (to > cash) cash = to; }
}
