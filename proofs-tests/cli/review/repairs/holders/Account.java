// SPDX-License-Identifier: Apache-2.0
// An account that is never overdrawn, and that knows another account.
public class Account {
  public static class Box<T> {
    public T content;
  }

  private int balance;
  private Account partner;

  boolean valid() { return balance >= 0; }

  public void pair(Account other) { partner = other; }
  public Account partner() { return partner; }
  public void chargePartner() { if (partner != null && partner != this) partner.balance = -1; }
  public void openPartner() { partner = new Account(); partner.balance = -1; }
  public Account openTwo() { Account a = new Account(); a.partner = new Account(); a.partner.balance = -1; return a; }
  public void chargeBoxed(Box<Account> box) { if (box != null && box.content != null && box.content != this) box.content.balance = -1; }
  public void close() { balance = 0; }
}
