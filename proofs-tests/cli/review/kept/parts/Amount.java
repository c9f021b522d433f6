// SPDX-License-Identifier: Apache-2.0
/** A part whose subclass has a setter. */
public class Amount {
  protected int cents;

  public Amount(int cents) { this.cents = cents; }

  public int cents() { return cents; }
}
