// SPDX-License-Identifier: Apache-2.0
// An account whose balance is a field of its base class.
public class Savings extends Ledger {
  boolean valid() { return balance >= 0; }

  // These may overdraw another Savings.
  public void collectFrom(Ledger payer) { if (payer != null && payer != this) payer.balance -= 10; }
  public void chargeLinked() { if (linked != null && linked != this) linked.balance -= 10; }

  public void chargeFirst(Ledger[] all) {
    if (all != null && all.length > 0 && all[0] != null && all[0] != this) all[0].balance -= 10;
  }

  public void collectFromSavings(Savings payer) { if (payer != null && payer != this) payer.balance -= 10; }

  public void close() { balance = 0; }
}

abstract class Ledger {
  int balance;
  Ledger linked;
}
