// SPDX-License-Identifier: Apache-2.0
/** The method that divides is safe only on valid objects. */
public class Guarded {
  private int parts = 1;

  public int share() { return 100 / parts; }

  public void halve() { parts /= 2; }

  public void grow() {
    if (parts < 50) parts *= 2;
  }

  public boolean repOK() { return parts > 0; }
}
