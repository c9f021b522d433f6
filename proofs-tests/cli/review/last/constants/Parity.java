// SPDX-License-Identifier: Apache-2.0
/** A shared default object keeps a private number even. */
public class Parity {
  public static final Parity SHARED = new Parity();
  private int steps;
  public void step() { steps += 2; }
  boolean repOK() { return steps % 2 == 0; }
}
