// SPDX-License-Identifier: Apache-2.0
// Loans with two untyped owners, which the invariant reads through getters.
public class Loans {
  static class Loan { Object lender; Object debtor; int sum; Object lender() { return lender; } Object debtor() { return debtor; } }
  Loan given;
  Loan taken;
  int max;
  public boolean valid() { return (given == null || (given.lender() == this && given.sum <= max)) && (taken == null || (taken.debtor() == this && taken.sum <= max)); }
  public void extend() { if (given != null) given.sum = max; }
  public void extendLoan(Loan l) { if (l != null && l.lender == this) l.sum = max; }
  public void forgive() { given = null; }
}
