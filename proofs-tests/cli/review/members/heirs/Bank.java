// SPDX-License-Identifier: Apache-2.0
// A bank whose loan gets its second owner two classes below the first.
public class Bank {
  static class Asset { Bank holder; int amount; }
  static class Paper extends Asset { int serial; }
  static final class Loan extends Paper { Bank debtor; }
  private Asset asset;
  private Loan debt;
  private int owed;
  public boolean valid() {
    return (asset == null || asset.holder == this) && (debt == null || (debt.debtor == this && debt.amount == owed));
  }
  public void writeOff() { if (asset != null && asset != debt) asset.amount = 0; }
  public void sell() { asset = null; }
  public void stamp(int serial) { if (debt != null) debt.serial = serial; }
}
