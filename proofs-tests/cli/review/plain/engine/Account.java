// SPDX-License-Identifier: Apache-2.0
public class Account {
  int balance;

  public boolean transfer(Account to, int amount) {
    if (to == null || amount <= 0 || amount > balance) return false;
    int rest = balance - amount;
    to.balance += amount;
    balance = rest;
    return true;
  }
}
