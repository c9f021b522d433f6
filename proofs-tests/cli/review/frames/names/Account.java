// SPDX-License-Identifier: Apache-2.0
// An account that inherits its balance, with helpers that take the base class.
class Balance { int amount; }
public class Account extends Balance {
  Account partner;
  int floor;
  public boolean valid() { return amount >= floor; }
  private static void set(Balance b, int v) { b.amount = v; }
  public void drain() { set(this, floor); }
  public void overdraw() { set(this, floor - 1); }
  public void drainPartner() { if (partner != null) set(partner, floor); }
  public void copyTo(Balance b) { if (b != null) b.amount = amount; }
  public void debit(Balance b) { if (b != null) b.amount--; }
}
