// SPDX-License-Identifier: Apache-2.0
/** A getter of the enum returns the array whose cell the checker reads. */
public class Loan {
  public enum Kind {
    SHORT(12);
    private final int[] terms;
    Kind(int... terms) { this.terms = terms; }
    public int[] terms() { return terms; }
  }
  private final Kind kind = Kind.SHORT;
  public int rate() { return 1200 / kind.terms[0]; }
  boolean repOK() { return kind != null && kind.terms.length > 0 && kind.terms[0] > 0; }
}
