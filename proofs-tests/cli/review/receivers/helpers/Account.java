// SPDX-License-Identifier: Apache-2.0
// An account that passes itself to a static check of its base class.
abstract class Ledger { Ledger backup; int balance; static boolean isCovered(Ledger l) { return l.balance >= 0 && l.backup != l; } }
public class Account extends Ledger {
  public boolean valid() { return isCovered(this); }
  public void deposit(int n) { if (n > 0 && n < 100 && balance < 100) balance += n; }
  public void withdraw(int n) { if (n > 0) balance -= n; }
  public void dropBackup() { backup = null; }
  public void backUp(Account a) { backup = a; }
}
