// SPDX-License-Identifier: Apache-2.0
/** The constant of the enum keeps a private number even. */
public enum Stepper {
  INSTANCE;
  private int steps;
  public void step() { steps += 2; }
  boolean repOK() { return steps % 2 == 0; }
}
