// SPDX-License-Identifier: Apache-2.0
// A wallet whose checker only compares its link to another wallet.
public class Wallet {
  private int balance;
  private Wallet backup;

  boolean valid() { return balance >= 0 && backup != this; }

  // These leave another wallet with a negative balance.
  public void chargeBackup() { if (backup != null && backup.balance >= 0) backup.balance -= 10; }
  public Wallet[] split() { Wallet w = new Wallet(); w.balance = balance - 10; return new Wallet[] {w}; }
  public void openBackup() { backup = new Wallet(); backup.balance = -1; }

  public void empty() { balance = 0; }
}
