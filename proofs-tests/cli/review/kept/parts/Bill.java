// SPDX-License-Identifier: Apache-2.0
/** The bill keeps the caller's amount, which may be adjustable. */
public class Bill {
  private final Amount amount;

  public Bill(Amount amount) {
    if (amount == null || amount.cents() < 0) throw new IllegalArgumentException();
    this.amount = amount;
  }

  public boolean repOK() { return amount != null && amount.cents() >= 0; }
}
