// SPDX-License-Identifier: Apache-2.0
/** The subclass adds to the checker, and the inherited method breaks that part. */
public class Heir {
  protected int count;

  public void add() {
    if (count < 100000) count++;
  }

  public boolean repOK() { return count >= 0; }

  public static class Capped extends Heir {
    public boolean repOK() { return super.repOK() && count <= 5000; }
  }
}
