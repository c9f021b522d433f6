// SPDX-License-Identifier: Apache-2.0
/** A valid constant of an immutable class. */
public final class Money {
  public static final Money ZERO = new Money(0);
  private final int cents;
  private Money(int cents) { this.cents = cents; }

  public static Money of(int cents) { return cents <= 0 ? ZERO : new Money(cents); }

  public int share() { return 100 / (cents / 2 + 1); }

  public boolean repOK() { return cents >= 0; }
}
